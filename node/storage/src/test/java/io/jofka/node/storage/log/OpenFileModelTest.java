package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFile;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A model checker runs reads beside the cache's eviction in every order in which their accesses to memory can interleave. */
@Tag("slow")
final class OpenFileModelTest {
    /** Knows only how often it was closed. */
    private static final class CountedFile implements DiskFile {
        int closed;

        @Override
        public long sizeBytes() {
            return 0;
        }

        @Override
        public void write(ByteBuffer[] sources, long position) {}

        @Override
        public int read(ByteBuffer target, long position) {
            return 0;
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel target) {
            return 0;
        }

        @Override
        public void force() {}

        @Override
        public void truncate(long sizeBytes) {}

        @Override
        public void close() {
            closed++;
        }
    }

    public static final class Owners {
        private final CountedFile counted = new CountedFile();
        private final OpenFile file = open(counted);

        /** The segment is only named in messages, and all that hangs on it would take the model checker long to prepare. */
        @SuppressWarnings("NullAway")
        private static OpenFile open(DiskFile file) {
            return new OpenFile(file, null, new DirectoryHealth(Path.of("/data"), (type, message, details) -> {}));
        }

        /** Whether the file stays open while it is read. */
        @Operation
        public boolean read() {
            if (!file.retain()) {
                return true;
            }
            boolean open = counted.closed == 0;
            file.release();
            return open;
        }

        @Operation
        public void evict() {
            if (file.evict()) {
                file.release();
            }
        }

        @Validate
        public void closedOnceWhenNobodyOwnsIt() {
            if (counted.closed != (file.isEvicted() ? 1 : 0)) {
                throw new IllegalStateException("closed " + counted.closed + " times");
            }
        }
    }

    @Test
    void lastOwnerClosesTheFileAndNobodyReadsItAfterwards() {
        new ModelCheckingOptions()
                .iterations(2)
                .invocationsPerIteration(200)
                .threads(3)
                .actorsPerThread(2)
                .actorsBefore(0)
                .actorsAfter(0)
                .check(Owners.class);
    }
}
