package io.jofka.node.transactions.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.transactions.machine.TransactionRequest.Abort;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.Describe;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionCodecTest {
    private final Transactions coordinator = new Transactions();
    private final ProducerEpoch owner = coordinator.owner(Transactions.init(Optional.empty()));

    @Test
    void requestsAndTheirAnswersArriveUnchanged() {
        coordinator.ask(new Add(Transactions.ID, owner, Transactions.partitions(0, 70), List.of("g")));
        for (TransactionRequest<?> request : List.of(
                new Describe(Transactions.ID),
                new Describe(Transactions.ID, true),
                new Describe("unknown"),
                new Abort(Transactions.ID, true),
                new Init(Transactions.ID, 5, Optional.of(new ProducerEpoch(1, (short) 2))),
                new End(Transactions.ID, owner, true, true))) {
            TransactionRequest<?> read = TransactionCodec.request(
                    new BytesIn(TransactionCodec.write(new BytesOut(), request).toArray()));
            assertThat(read, is(request));
            Outcome<?> outcome = coordinator.ask(request);
            assertThat(TransactionCodec.outcome(request, TransactionCodec.bytes(outcome)), is(outcome));
        }
    }

    @Test
    void listsArriveUnchanged() {
        Outcome<Listing> listing = new Outcome.Ok<>(new Listing(List.of(coordinator.head())));
        Outcome<Listing> rejected = new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, "moved");
        assertThat(TransactionCodec.listing(TransactionCodec.bytes(listing)), is(listing));
        assertThat(TransactionCodec.listing(TransactionCodec.bytes(rejected)), is(rejected));
        TransactionFilter filter = new TransactionFilter(Set.of(TransactionState.PREPARE_COMMIT), "a", 7);
        assertThat(
                TransactionCodec.filter(new BytesIn(
                        TransactionCodec.write(new BytesOut(), filter).toArray())),
                is(filter));
    }
}
