package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * Small state of a feature that every node knows: opaque values by key. Immutable.
 *
 * @param revision number of changes so far; a change names the one that it is based on
 * @param bytes about how much memory the rows take
 */
public record FeatureTable(long revision, TreePMap<String, ByteString> rows, long bytes) {
    /** A table that was never changed. */
    public static final FeatureTable EMPTY = new FeatureTable(0, TreePMap.empty(), 0);

    /** The table of the schema registry. It limits its own size, and does not count towards the limit of the others. */
    public static final String SCHEMAS = "schemas";

    /** Limit of one change of that table, in the measure of {@link #size}. */
    public static final long MAX_SCHEMAS_CHANGE_BYTES = 6L << 20;

    /** The table with the links and their topics. */
    public static final String LINKS = "links";

    private static final int ROW_BYTES = 100;

    /** @param changes an empty value removes its row */
    public FeatureTable with(long newRevision, Map<String, Optional<ByteString>> changes) {
        TreePMap<String, ByteString> after = rows;
        long size = bytes;
        for (Map.Entry<String, Optional<ByteString>> change : changes.entrySet()) {
            String key = change.getKey();
            ByteString old = after.get(key);
            ByteString value = change.getValue().orElse(null);
            size += (value == null ? 0 : size(key, value)) - (old == null ? 0 : size(key, old));
            after = value == null ? after.minus(key) : after.plus(key, value);
        }
        return new FeatureTable(newRevision, after, size);
    }

    public static long size(String key, ByteString value) {
        return ROW_BYTES + 2L * key.length() + value.size();
    }
}
