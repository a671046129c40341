package io.jofka.node.links.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.junit.jupiter.api.Test;

final class SourceAdminTest {
    private static final long ONGOING = 1;
    private static final long COMMITTING = 2;
    private static final long HIDDEN = 3;

    private static ProducerState open(long id) {
        return new ProducerState(id, 0, 0, 0, OptionalInt.empty(), OptionalLong.of(5));
    }

    private static ProducerState closed(long id, OptionalInt coordinatorEpoch) {
        return new ProducerState(id, 0, 0, 0, coordinatorEpoch, OptionalLong.empty());
    }

    private static Set<Long> committing(ProducerState... producers) {
        return SourceAdmin.mayBeCommitting(List.of(
                        new TransactionListing("a", ONGOING, TransactionState.ONGOING),
                        new TransactionListing("b", COMMITTING, TransactionState.PREPARE_COMMIT)))
                .apply(List.of(producers));
    }

    @Test
    void anOngoingTransactionAndAnIdempotentProducerHaveNoPendingCommit() {
        assertThat(committing(open(ONGOING), closed(HIDDEN, OptionalInt.empty())), is(Set.of()));
    }

    @Test
    void aCommittingOrHiddenTransactionMayLackItsMarker() {
        assertThat(committing(open(ONGOING), open(COMMITTING)), is(Set.of(COMMITTING)));
        assertThat(committing(open(ONGOING), open(HIDDEN)), is(Set.of(HIDDEN)));
        assertThat(
                "its marker may be above the high watermark",
                committing(open(ONGOING), closed(HIDDEN, OptionalInt.of(0))),
                is(Set.of(HIDDEN)));
    }
}
