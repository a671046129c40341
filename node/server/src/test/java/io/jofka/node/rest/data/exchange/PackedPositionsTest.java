package io.jofka.node.rest.data.exchange;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PackedPositionsTest {
    private static final int MAX = 20_000;
    private static final byte KIND = 9;

    private static String text(PackedPositions positions) {
        ByteBuffer out = ByteBuffer.allocate(1 + PackedPositions.maxBytes(positions.size()));
        out.put(KIND);
        positions.write(out);
        return TokenCodec.encode(out);
    }

    @Test
    void whatIsReadIsWhatWasWritten() {
        SplittableRandom random = new SplittableRandom(7);
        for (int round = 0; round < 500; round++) {
            int size = random.nextInt(300);
            int bits = random.nextInt(64);
            PackedPositions written = new PackedPositions(size);
            int partition = 0;
            for (int i = 0; i < size; i++) {
                partition += random.nextInt(4) == 0 ? random.nextInt(50) + 1 : 1;
                written.add(partition, random.nextInt(4), random.nextLong() >>> 1 >>> (63 - Math.min(bits, 63)));
            }
            PackedPositions read = TokenCodec.read(text(written), KIND, in -> PackedPositions.read(in, MAX))
                    .orElseThrow();
            assertThat(read.size(), is(size));
            for (int i = 0; i < size; i++) {
                assertThat(read.partition(i), is(written.partition(i)));
                assertThat(read.mark(i), is(written.mark(i)));
                assertThat(read.offset(i), is(written.offset(i)));
            }
        }
    }

    @Test
    void theWidestTopicFitsWhereACursorMustGo() {
        PackedPositions widest = new PackedPositions(10_000);
        SplittableRandom random = new SplittableRandom(7);
        for (int p = 0; p < 10_000; p++) {
            widest.add(p, random.nextInt(4), random.nextLong(100_000_000_000L));
        }
        assertThat(text(widest).length(), lessThanOrEqualTo(64 << 10));
    }

    @Test
    void whatIsNoneIsRefused() {
        SplittableRandom random = new SplittableRandom(7);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = new byte[random.nextInt(40)];
            random.nextBytes(bytes);
            ByteBuffer out = ByteBuffer.allocate(bytes.length + 1).put(KIND).put(bytes);
            Optional<PackedPositions> read =
                    TokenCodec.read(TokenCodec.encode(out), KIND, in -> PackedPositions.read(in, 100));
            assertThat(read.map(PackedPositions::size).orElse(0), lessThanOrEqualTo(100));
        }
    }
}
