package io.jofka.node.storage.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * The durable markers that a log may have next to its segments, each with one offset: {@code start}, the log start
 * offset; {@code truncated}, the lowest offset the log was truncated to since the last checkpoint, above which that
 * checkpoint is not trusted; and {@code accepted}, the end of lost records while their placeholder is being written.
 */
final class OffsetMarkers {
    private static final int KIND = 0x4a464e4f;
    private static final int VERSION = 1;

    private OffsetMarkers() {}

    static void write(LogPaths paths, String name, long offset) {
        try {
            ChecksummedFile.replace(
                    paths.context().disk(),
                    paths.file(name),
                    KIND,
                    VERSION,
                    ByteBuffer.allocate(8).putLong(offset).flip());
        } catch (IOException failure) {
            throw paths.writeFailed("write the marker '" + name + "'", failure);
        }
    }

    static void remove(LogPaths paths, String name) {
        try {
            if (paths.context().disk().exists(paths.file(name))) {
                paths.context().disk().deleteIfExists(paths.file(name));
                paths.context().disk().flushDirectory(paths.directory());
            }
        } catch (IOException failure) {
            throw paths.writeFailed("remove the marker '" + name + "'", failure);
        }
    }

    /**
     * Returns the offset; empty if the marker is missing or damaged (never because of a crash, since it is replaced
     * atomically).
     */
    static OptionalLong read(LogPaths paths, String name) throws IOException {
        Path path = paths.file(name);
        return ChecksummedFile.read(paths.context().disk(), path, KIND, VERSION)
                .map(content -> OptionalLong.of(content.getLong()))
                .orElse(OptionalLong.empty());
    }
}
