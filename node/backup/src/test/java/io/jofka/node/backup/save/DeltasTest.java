package io.jofka.node.backup.save;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.jofka.node.backup.proto.Delta;
import io.jofka.node.backup.proto.DeltaPart;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DeltasTest {
    private static ByteString random(Random random, int size) {
        byte[] bytes = new byte[size];
        // few values, so that blocks repeat
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) random.nextInt(random.nextBoolean() ? 2 : 256);
        }
        return ByteString.copyFrom(bytes);
    }

    @Test
    void anyEditsComeBackAndCostLittle() throws IOException {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            ByteString base = random(random, random.nextInt(20_000));
            ByteString edited = base;
            int edits = random.nextInt(6);
            for (int i = 0; i < edits; i++) {
                int from = random.nextInt(edited.size() + 1);
                int to = Math.min(edited.size(), from + random.nextInt(300));
                edited = edited.substring(0, from)
                        .concat(random(random, random.nextInt(50)))
                        .concat(edited.substring(to));
            }

            Delta delta = Deltas.between(base, edited);

            assertThat("seed " + seed, Deltas.apply(base, delta, 1 << 20), is(edited));
            assertThat("seed " + seed, delta.getSerializedSize(), lessThan(1_000 * (edits + 1)));
        }
    }

    @Test
    void aDeltaOutsideOfItsBaseOrAboveTheLimitIsDamaged() {
        ByteString base = ByteString.copyFromUtf8("0123456789");
        for (DeltaPart.Builder part : List.of(
                DeltaPart.newBuilder().setFrom(5).setLength(6),
                DeltaPart.newBuilder().setFrom(-1).setLength(2),
                DeltaPart.newBuilder().setFrom(Integer.MAX_VALUE).setLength(2),
                DeltaPart.newBuilder().setLength(10))) {
            assertThrows(
                    IOException.class,
                    () -> Deltas.apply(base, Delta.newBuilder().addParts(part).build(), 9));
        }
    }
}
