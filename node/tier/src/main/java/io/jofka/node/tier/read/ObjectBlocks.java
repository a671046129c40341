package io.jofka.node.tier.read;

import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.Block;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.read.RangeCache.Part;
import io.jofka.node.tier.read.RangeCache.Range;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The blocks of a data object that start below {@code endOffset}. */
record ObjectBlocks(String key, Trailer trailer, long endOffset) {
    boolean has(int block) {
        return block < trailer.getBlocksCount() && trailer.getBlocks(block).getBaseOffset() < endOffset;
    }

    Range range(int block) {
        return new Range(
                key,
                trailer.getBlocks(block).getPosition(),
                trailer.getBlocks(block).getBytes());
    }

    /** One block, and as many of the next ones as fit. */
    List<Part<byte[]>> parts(int first, long maxBytes) {
        List<Part<byte[]>> parts = new ArrayList<>();
        long bytes = 0;
        for (int i = first; i == first || (has(i) && bytes + range(i).length() <= maxBytes); i++) {
            parts.add(part(range(i), trailer.getBlocks(i)));
            bytes += range(i).length();
        }
        return parts;
    }

    /** Static, so that a cached block does not keep its trailer in memory. */
    private static Part<byte[]> part(Range range, Block block) {
        return new Part<>(range, range.length(), bytes -> {
            if (bytes.length != range.length() || Frame.crc(bytes, 0, bytes.length) != block.getCrc()) {
                throw new IOException("Object " + range.key() + " is damaged at offset " + block.getBaseOffset());
            }
            return bytes;
        });
    }

    List<AbortedTransaction> aborted(long from, long to) {
        return trailer.getAbortedList().stream()
                .filter(one -> one.getLastOffset() >= from && one.getFirstOffset() < to)
                .map(one -> new AbortedTransaction(
                        one.getProducerId(), one.getFirstOffset(), one.getLastOffset(), one.getFirstOffset()))
                .toList();
    }
}
