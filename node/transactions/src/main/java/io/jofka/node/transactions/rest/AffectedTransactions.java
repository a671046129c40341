package io.jofka.node.transactions.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.server.LossListener;
import io.jofka.node.transactions.coordinator.ClusterTransactions;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionResponse.Description;
import io.jofka.node.transactions.machine.TransactionState;
import java.util.List;
import java.util.Set;

/** The open transactions that may have records among the lost offsets of a partition. Blocks. */
public record AffectedTransactions(ClusterTransactions transactions) implements LossListener {
    /** Aborts them in all their partitions, so that none is committed with a part of its records. */
    @Override
    public void beforeLoss(TopicImage topic, TopicPartition partition) {
        if (topic.name().equals(TransactionMarkers.COORDINATOR_TOPIC)) {
            // its coordinator aborts them when it loads
            return;
        }
        boolean hasOffsets = topic.name().equals(CoordinatorConfig.TOPIC);
        for (String prefix : List.of("", TransactionFilter.REQUEST_ID_PREFIX)) {
            TransactionFilter open = new TransactionFilter(Set.of(TransactionState.ONGOING), prefix, Long.MAX_VALUE);
            for (Head head : valueOrThrow(GroupCalls.await(transactions.list(open, GroupCalls.RETRY_TIMEOUT_MS), 0))
                    .heads()) {
                Description one = valueOrThrow(ask(new Describe(head.transactionalId())));
                boolean affected =
                        hasOffsets ? !one.groups().isEmpty() : one.partitions().contains(partition);
                if (affected && one.head().state() == TransactionState.ONGOING) {
                    abort(head.transactionalId());
                }
            }
        }
    }

    private void abort(String id) {
        Outcome<Description> outcome = ask(new Abort(id, false));
        boolean hasEnded = outcome instanceof Outcome.Rejected<Description> rejected
                && rejected.fault() == Fault.INVALID_TXN_STATE;
        if (!hasEnded) {
            var _ = valueOrThrow(outcome);
        }
    }

    private Outcome<Description> ask(TransactionRequest<Description> request) {
        return GroupCalls.await(transactions.ask(request, GroupCalls.RETRY_TIMEOUT_MS), 0);
    }
}
