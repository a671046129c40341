package io.jofka.node.tier.store;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import java.util.Optional;

/**
 * Which of a cluster's stores a {@link CheckedStore} is.
 *
 * @param table has its generation, its marker and the findings of its checks
 * @param settings the prefix of its settings
 * @param markerSuffix distinguishes the markers of several stores
 * @param isMounted whether an empty folder can take its place at any time, so that each call must be confirmed
 */
public record StoreIdentity(String noun, String table, String settings, String markerSuffix, boolean isMounted) {
    private static final String BACKUP_TABLE = "backup.store";

    /** The store of tiered records, which may also have the backups. The cluster depends on it, so it has one marker for good. */
    public static StoreIdentity ofTiering(boolean isMounted) {
        return new StoreIdentity("object store", TierTables.STATE, "jofka.tier.", "", isMounted);
    }

    /** A store for backups alone. Each URL has a marker of its own, so that the backups can start afresh in another store. */
    public static StoreIdentity ofBackups(String url) {
        return new StoreIdentity(
                "backup store",
                BACKUP_TABLE,
                "jofka.backup.",
                "-" + Integer.toHexString(url.hashCode()),
                url.startsWith("file:"));
    }

    /** A cluster has the same generation in both stores, so that they can be made one later. */
    static Optional<String> anyGeneration(ClusterImage image) {
        return TierTables.generation(image)
                .or(() -> Optional.ofNullable(image.table(BACKUP_TABLE).rows().get(TierTables.GENERATION))
                        .map(ByteString::toStringUtf8));
    }
}
