package io.jofka.node.transactions.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.transactions.machine.TransactionRecord.Head;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransactionFilterTest {
    @Test
    void theTransactionOfASingleRequestIsListedOnlyAmongTheLongOnes() {
        ProducerEpoch owner = new ProducerEpoch(1, (short) 0);
        Head open = new Head(
                TransactionFilter.REQUEST_ID_PREFIX + 7,
                1,
                owner,
                Optional.empty(),
                owner,
                60_000,
                TransactionState.ONGOING,
                1_000,
                1_000);
        assertThat(TransactionFilter.ALL.matches(open), is(false));
        assertThat(new TransactionFilter(Set.of(), "", 2_000).matches(open), is(true));
        assertThat(new TransactionFilter(Set.of(), "", 999).matches(open), is(false));
    }
}
