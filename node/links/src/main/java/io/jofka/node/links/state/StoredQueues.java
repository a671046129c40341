package io.jofka.node.links.state;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import com.google.common.math.IntMath;
import com.google.protobuf.ByteString;
import io.jofka.node.links.proto.QueuesRow;
import io.jofka.node.metadata.ClusterImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Keeps the state of the source's queues in the table of links. It may need several changes, and only the last one replaces the old state. */
public record StoredQueues(LinkTable table, String link) {
    private static final int PART_BYTES = 256 << 10;

    /** Empty if none was stored. */
    public ByteString read(ClusterImage image) {
        QueuesRow row = LinkRows.queues(image, link).orElse(null);
        if (row == null) {
            return ByteString.EMPTY;
        }
        Map<String, ByteString> rows = LinkRows.queueRows(image, link);
        ByteString packed = ByteString.copyFrom(keys(row).stream()
                .map(key -> Objects.requireNonNull(rows.get(key)))
                .toList());
        try (var in = new InflaterInputStream(packed.newInput())) {
            return ByteString.readFrom(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of bytes that it has written. */
    public int write(ByteString state, List<String> names) {
        String hash = Hashing.sha256().hashBytes(state.toByteArray()).toString();
        if (LinkRows.queues(table.images().current(), link)
                .map(QueuesRow::getHash)
                .map(hash::equals)
                .orElse(state.isEmpty())) {
            return 0;
        }
        ByteString packed = compress(state);
        int parts = IntMath.divide(packed.size(), PART_BYTES, RoundingMode.CEILING);
        QueuesRow next = QueuesRow.newBuilder()
                .setHash(hash)
                .setParts(parts)
                .addAllNames(names)
                .build();
        List<String> keys = keys(next);
        for (int i = 0; i < parts; i++) {
            int number = i;
            table.change((image, rows) -> {
                var _ = LinkTable.require(image, link);
                Set<String> present = LinkRows.queueRows(image, link).keySet();
                LinkTable.check(
                        present.containsAll(keys.subList(0, number)),
                        "Another node has stored the state of queues meanwhile.");
                Set<String> kept = new HashSet<>(keys);
                if (number == parts - 1) {
                    rows.put(LinkRows.queuesKey(link), next.toBuilder());
                } else {
                    LinkRows.queues(image, link).map(this::keys).ifPresent(kept::addAll);
                }
                kept.add(LinkRows.queuesKey(link));
                Sets.difference(present, kept).forEach(rows::remove);
                rows.put(
                        keys.get(number),
                        packed.substring(number * PART_BYTES, Math.min(packed.size(), (number + 1) * PART_BYTES)));
            });
        }
        return packed.size();
    }

    private List<String> keys(QueuesRow row) {
        return IntStream.range(0, row.getParts())
                .mapToObj(number -> LinkRows.queuesKey(link) + row.getHash() + "/" + number)
                .toList();
    }

    private static ByteString compress(ByteString state) {
        ByteString.Output packed = ByteString.newOutput();
        try (var out = new DeflaterOutputStream(packed)) {
            state.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return packed.toByteString();
    }
}
