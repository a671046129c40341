package io.jofka.node.records.idempotency;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
    private static final long DAY_MS = 86_400_000;

    private final KeyIndex index = new KeyIndex(DAY_MS);

    private static long hash(int key) {
        return new IdempotencyKey("User:ann", "order-" + key).hash(new byte[32]);
    }

    private List<Long> offsets(int key) {
        return index.offsets(new IdempotencyKey("User:ann", "order-" + key), new byte[32]);
    }

    @Test
    void aKeyThatManyPrincipalsUseForOtherRequestsHasFewCandidates() {
        Random random = new Random(1);
        for (int user = 0; user < 1_000; user++) {
            byte[] digest = new byte[32];
            random.nextBytes(digest);
            index.add(new IdempotencyKey("User:" + user, "order-1").hash(digest), user, 0, true);
        }
        assertThat(offsets(1).size(), lessThan(40));
    }

    /** The share of one shard in 10 million keys a day. */
    @Test
    void keysTakeSixteenBytesAndAreFoundUntilTheyExpire() {
        int keys = 1_250_000;
        for (int key = 0; key < keys; key++) {
            long timeMs = key * DAY_MS / keys;
            index.add(hash(key), 2L * key, timeMs, true);
            index.add(hash(key), 2L * key + 1, timeMs, false);
        }
        assertThat(index.keys(), is((long) keys));
        assertThat(index.sizeBytes(), lessThan(17L * keys));
        for (int key = 0; key < keys; key += 997) {
            assertThat(offsets(key), contains(2L * key, 2L * key + 1));
        }
        assertThat(offsets(keys - 1), hasSize(2));
        assertThat(offsets(keys), empty());
        index.expire(DAY_MS + DAY_MS / 2);
        assertThat(offsets(keys / 2 - 20_000), empty());
        assertThat(offsets(keys / 2 + 1), hasSize(2));
    }

    @Test
    void rareKeysExpireWithinAnHourOfTheirTime() {
        index.add(hash(1), 0, 0, true);
        index.add(hash(2), 1L << 40, DAY_MS / 23, true);
        index.expire(DAY_MS + 1);
        assertThat(index.keys(), is(1L));
        assertThat(offsets(2), contains(1L << 40));
    }
}
