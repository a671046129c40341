package io.jofka.sdk.produce;

import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A model checker runs a few records in every order in which their accesses to memory can interleave. */
@Tag("slow")
final class BufferSpaceModelTest {
    public static final class Records {
        private static final long SIZE = 3;

        private final BufferSpace space = new BufferSpace(SIZE);

        /** Waits for ever: where a wake-up is lost, nobody goes on. */
        @Operation
        public boolean fits(@Param(gen = IntGen.class, conf = "1:3") int bytes) {
            space.reserve(bytes, Long.MAX_VALUE);
            long used = space.usedBytes();
            space.release(bytes);
            return used >= bytes && used <= SIZE;
        }

        @Validate
        public void allIsGivenBack() {
            if (space.usedBytes() != 0) {
                throw new IllegalStateException(space.usedBytes() + " bytes are still taken");
            }
        }
    }

    @Test
    void recordsNeverTakeMoreThanThereIsAndAllFindRoom() {
        new ModelCheckingOptions()
                .iterations(2)
                .invocationsPerIteration(200)
                .threads(3)
                .actorsPerThread(1)
                .actorsBefore(0)
                .actorsAfter(0)
                .check(Records.class);
    }
}
