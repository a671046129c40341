package io.jofka.node.backup.save;

import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.VerifiedReads;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reads whole tiered objects, and checks them. Blocks. */
public final class VerifiedObjects {
    private static final int REQUEST_BYTES = 4 << 20;

    private VerifiedObjects() {}

    public static long size(DataObject object) {
        return (long) object.getBatchBytes() + object.getTrailerBytes() + Integer.BYTES;
    }

    public static Optional<Trailer> trailer(VerifiedReads store, String key, DataObject object) {
        return store.read(
                        key,
                        object.getBatchBytes(),
                        object.getTrailerBytes(),
                        bytes -> Frame.TRAILER.decode(key, bytes, object.getTrailerCrc()),
                        _ -> {})
                .join();
    }

    /** Passes on verified blocks, several at a time. Returns whether all are intact. */
    public static boolean readBlocks(VerifiedReads store, String key, Trailer trailer, Consumer<ByteBuffer> sink) {
        return trailer.getBlocksList().stream()
                .collect(Collectors.groupingBy(
                        block -> block.getPosition() / REQUEST_BYTES, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .allMatch(blocks -> {
                    int from = blocks.getFirst().getPosition();
                    int length =
                            blocks.getLast().getPosition() + blocks.getLast().getBytes() - from;
                    Optional<ByteBuffer> read = store.read(
                                    key,
                                    from,
                                    length,
                                    bytes -> {
                                        if (bytes.length != length
                                                || blocks.stream()
                                                        .anyMatch(block -> Frame.crc(
                                                                        bytes,
                                                                        block.getPosition() - from,
                                                                        block.getBytes())
                                                                != block.getCrc())) {
                                            throw new IOException("Object " + key + " is damaged");
                                        }
                                        return ByteBuffer.wrap(bytes);
                                    },
                                    _ -> {})
                            .join();
                    read.ifPresent(sink);
                    return read.isPresent();
                });
    }
}
