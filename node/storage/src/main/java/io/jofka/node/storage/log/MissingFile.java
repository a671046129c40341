package io.jofka.node.storage.log;

import io.jofka.node.common.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Stands in for a segment file that has disappeared, so that readers treat it like one that was cut to nothing. */
record MissingFile(Path path) implements DiskFile {
    @Override
    public long sizeBytes() {
        return 0;
    }

    @Override
    public void write(ByteBuffer[] sources, long position) {
        throw DirectoryHealth.damaged("the file " + path.getFileName() + " is missing");
    }

    @Override
    public int read(ByteBuffer target, long position) {
        return 0;
    }

    @Override
    public long transferTo(long position, long count, WritableByteChannel target) throws IOException {
        throw new NoSuchFileException(path.toString());
    }

    @Override
    public void force() {
        // nothing was written
    }

    @Override
    public void truncate(long sizeBytes) {
        // it is empty
    }

    @Override
    public void close() {
        // nothing is open
    }
}
