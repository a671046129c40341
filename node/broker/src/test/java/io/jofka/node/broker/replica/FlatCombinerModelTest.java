package io.jofka.node.broker.replica;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A model checker runs a few submits in every order in which their accesses to memory can interleave. */
@Tag("slow")
final class FlatCombinerModelTest {
    private static final class Command extends FlatCombiner.Node<Command> {
        final int producer;
        final int number;

        Command(int producer, int number) {
            this.producer = producer;
            this.number = number;
        }

        @Override
        long sizeBytes() {
            return 1;
        }
    }

    /** Two producers that never run beside themselves. Their worker has plain fields, as the owner of a partition has. */
    public static final class Submits {
        private final int[] submitted = new int[2];
        private final int[] carriedOut = new int[2];
        private boolean busy;
        private final FlatCombiner<Command> combiner =
                new FlatCombiner<>(new FlatCombiner.Limits(100, 100, 2, Runnable::run), this::carryOut);

        private void carryOut(Command run) {
            if (busy) {
                throw new IllegalStateException("two owners");
            }
            busy = true;
            for (@Nullable Command command = run; command != null; command = command.next()) {
                if (command.number != ++carriedOut[command.producer]) {
                    throw new IllegalStateException("out of order");
                }
            }
            busy = false;
        }

        @Operation(nonParallelGroup = "first")
        public void first() {
            combiner.submitUnbounded(new Command(0, ++submitted[0]));
        }

        @Operation(nonParallelGroup = "second")
        public void second() {
            combiner.submitUnbounded(new Command(1, ++submitted[1]));
        }

        @Validate
        public void nothingIsLeft() {
            if (submitted[0] != carriedOut[0] || submitted[1] != carriedOut[1]) {
                throw new IllegalStateException("a command was lost");
            }
        }
    }

    @Test
    void everyCommandIsCarriedOutOnceInOrderByOneOwnerAtATime() {
        new ModelCheckingOptions()
                .iterations(2)
                .invocationsPerIteration(1_000)
                .threads(2)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(0)
                .check(Submits.class);
    }
}
