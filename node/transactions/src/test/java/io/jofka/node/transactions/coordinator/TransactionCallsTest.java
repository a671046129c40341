package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A node that runs another version during an upgrade may answer with something unknown. */
class TransactionCallsTest {
    private static final TopicPartition PARTITION = new TopicPartition(new UUID(1, 2), 0);

    private final TransactionCalls calls = new TransactionCalls(new Network() {
        @Override
        public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
            return CompletableFuture.completedFuture(new byte[] {1});
        }

        @Override
        public void serve(Call call, Handler handler) {}
    });

    private static Fault fault(CompletableFuture<? extends Outcome<?>> response) {
        return response.join() instanceof Outcome.Rejected<?> rejected ? rejected.fault() : Fault.INTERNAL;
    }

    @Test
    void anAnswerThatCannotBeReadIsARefusal() {
        assertThat(fault(calls.ask(2, new Describe("id"), 1)), is(Fault.OUTCOME_UNKNOWN));
        assertThat(fault(calls.list(2, TransactionFilter.ALL, 1)), is(Fault.OUTCOME_UNKNOWN));
        assertThat(
                fault(calls.findOpen(2, List.of(PARTITION), new FindOpen(List.of()), 1)),
                is(Fault.COORDINATOR_NOT_AVAILABLE));
        assertThat(
                calls.admitGroup(2, "g", new TransactionAdmission.Producer("id", 1, (short) 0, true))
                        .join(),
                instanceOf(TransactionAdmission.Response.Rejected.class));
        assertThat(
                calls.writeMarker(2, PARTITION, 1, new Marker(1, (short) 0, 1, true, 1), 1)
                        .join(),
                instanceOf(ProduceOutcome.Unknown.class));
    }
}
