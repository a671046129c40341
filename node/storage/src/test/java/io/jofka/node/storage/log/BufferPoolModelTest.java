package io.jofka.node.storage.log;

import java.nio.ByteBuffer;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A model checker runs a few loans in every order in which their accesses to memory can interleave. */
@Tag("slow")
final class BufferPoolModelTest {
    /** Two readers that never run beside themselves, and a pool that has one buffer for both. */
    public static final class Loans {
        private final BufferPool pool = new BufferPool(1, 2);
        private final @Nullable ByteBuffer[] held = new ByteBuffer[2];

        public Loans() {
            pool.release(ByteBuffer.allocate(1));
        }

        @Operation(nonParallelGroup = "first")
        public boolean firstIsAlone() {
            return isAlone(0);
        }

        @Operation(nonParallelGroup = "second")
        public boolean secondIsAlone() {
            return isAlone(1);
        }

        @SuppressWarnings("ReferenceEquality") // buffers with the same content are equal
        private boolean isAlone(int reader) {
            ByteBuffer buffer = pool.acquire();
            held[reader] = buffer;
            boolean alone = held[1 - reader] != buffer;
            held[reader] = null;
            pool.release(buffer);
            return alone;
        }
    }

    @Test
    void noBufferIsLentTwice() {
        new ModelCheckingOptions()
                .iterations(2)
                .invocationsPerIteration(200)
                .threads(2)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(0)
                .check(Loans.class);
    }
}
