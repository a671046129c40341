package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.partition.LeaderEffect;
import io.jofka.node.partition.LeaderEvent;

/**
 * Requests decisions that others make for a leader: the controller about its in-sync replicas, and transaction
 * coordinators about records of their transactions. The answers return as events.
 */
record RemoteDecisions(LeaderReplica leader, LeaderReplica.Context context) {
    void propose(LeaderEffect.ProposeIsr<LeaderCommand> e) {
        context.isrProposals()
                .propose(
                        leader.partition(),
                        e.leaderEpoch(),
                        e.partitionEpoch(),
                        e.isr().stream().sorted().toList(),
                        e.joining(),
                        (certain, why) -> leader.step(new LeaderEvent.IsrRejected<>(
                                e.partitionEpoch(), certain, context.clock().nanos())));
    }

    void admit(LeaderEffect.Admit<LeaderCommand> e) {
        Transaction transaction = ((LeaderCommand.Append) e.ticket()).transaction;
        if (transaction == null) {
            throw new IllegalStateException("a transactional batch without its transaction");
        }
        var _ = context.transactions()
                .admit(
                        leader.partition(),
                        new TransactionAdmission.Producer(
                                transaction.transactionalId(), e.producerId(), e.producerEpoch(), transaction.adds()))
                .thenAccept(response -> leader.step(
                        switch (response) {
                            case Response.Admitted(long number) -> new LeaderEvent.Admitted<>(e.request(), number);
                            case Response.Rejected(Fault fault, String detail) ->
                                new LeaderEvent.NotAdmitted<>(e.request(), fault, detail);
                        }));
    }
}
