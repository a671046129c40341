package io.jofka.node.backup.save;

import com.google.protobuf.ByteString;
import io.jofka.node.backup.proto.Delta;
import io.jofka.node.backup.proto.DeltaPart;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Describes bytes by the ranges that they share with a base. Both are cut into blocks where their content says so, so an
 * insertion changes only the blocks around it. Pure.
 */
public final class Deltas {
    private static final int MIN_BLOCK = 32;
    private static final int MAX_BLOCK = 2_048;

    /** One position in 128 ends a block. */
    private static final int BOUNDARY_BITS = 7;

    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private Deltas() {}

    public static Delta between(ByteString base, ByteString bytes) {
        Map<ByteString, Integer> blocks = new HashMap<>();
        for (int from = 0; from < base.size(); from = blockEnd(base, from)) {
            blocks.putIfAbsent(base.substring(from, blockEnd(base, from)), from);
        }
        Delta.Builder delta = Delta.newBuilder();
        int literalFrom = 0;
        for (int from = 0; from < bytes.size(); ) {
            int end = blockEnd(bytes, from);
            Integer match = blocks.get(bytes.substring(from, end));
            if (match != null) {
                while (end < bytes.size()
                        && match + end - from < base.size()
                        && bytes.byteAt(end) == base.byteAt(match + end - from)) {
                    end++;
                }
                delta.addPartsBuilder()
                        .setLiteral(bytes.substring(literalFrom, from))
                        .setFrom(match)
                        .setLength(end - from);
                literalFrom = end;
            }
            from = end;
        }
        delta.addPartsBuilder().setLiteral(bytes.substring(literalFrom));
        return delta.build();
    }

    /** The hash depends on the last 64 bytes only. */
    private static int blockEnd(ByteString bytes, int from) {
        int limit = Math.min(bytes.size(), from + MAX_BLOCK);
        long hash = 0;
        for (int at = from; at < limit; at++) {
            long mixed = (bytes.byteAt(at) + 129) * MIXER;
            hash = (hash << 1) + (mixed ^ (mixed >>> 29)) * MIXER;
            if (at - from >= MIN_BLOCK && hash >>> (Long.SIZE - BOUNDARY_BITS) == 0) {
                return at + 1;
            }
        }
        return limit;
    }

    /** @throws IOException if the delta does not fit the base, or gives more than the limit */
    public static ByteString apply(ByteString base, Delta delta, int maxBytes) throws IOException {
        ByteString.Output out = ByteString.newOutput();
        for (DeltaPart part : delta.getPartsList()) {
            if (part.getFrom() < 0
                    || part.getLength() < 0
                    || part.getLength() > base.size() - part.getFrom()
                    || (long) part.getLength() + part.getLiteral().size() > maxBytes - out.size()) {
                throw new IOException("A manifest does not fit its base");
            }
            part.getLiteral().writeTo(out);
            base.substring(part.getFrom(), part.getFrom() + part.getLength()).writeTo(out);
        }
        return out.toByteString();
    }
}
