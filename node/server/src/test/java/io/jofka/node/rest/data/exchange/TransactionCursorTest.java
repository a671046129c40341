package io.jofka.node.rest.data.exchange;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TransactionCursorTest {
    private static final String ID = "billing \u00e4/1";

    private static TransactionCursor wide(int partitions) {
        Map<TopicPartition, Integer> records = new HashMap<>();
        for (int i = 0; i < partitions; i++) {
            records.put(new TopicPartition(new UUID(i / 1_000, 1), i % 1_000), 1 + i * 7 % 1_000);
        }
        return TransactionCursor.of(ID, 4_711, (short) 32_766, 99).after(records, 100);
    }

    @Test
    void theStateArrivesUnchanged() {
        for (int partitions : new int[] {0, 1, 100, 3_000}) {
            TransactionCursor cursor = wide(partitions);
            assertThat(TransactionCursor.ofBody(cursor.encode(), ID), is(cursor));
        }
    }

    @Test
    void sequencesWrapAroundToZero() {
        TopicPartition partition = new TopicPartition(new UUID(0, 1), 0);
        TransactionCursor last =
                TransactionCursor.of(ID, 1, (short) 0, 0).after(Map.of(partition, Integer.MAX_VALUE), 0);
        assertThat(last.after(Map.of(partition, 1), 0).next(partition), is(0));
    }

    @Test
    void aTransactionWithTooManyPartitionsForAHeaderIsRejected() {
        ProblemException rejected =
                assertThrows(ProblemException.class, () -> wide(20_000).encode());
        assertThat(rejected.problem().fault(), is(Fault.POLICY_VIOLATION));
    }

    @Test
    void noDamagedTextIsACursor() {
        String text = wide(5).encode();
        for (int i = 0; i < text.length(); i++) {
            String damaged = text.substring(0, i) + (text.charAt(i) == 'A' ? 'B' : 'A') + text.substring(i + 1);
            ProblemException rejected =
                    assertThrows(ProblemException.class, () -> TransactionCursor.ofBody(damaged, ID));
            assertThat(rejected.problem().fault(), is(Fault.INVALID_PARAMETER));
        }
    }
}
