package io.jofka.node.metadata;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Reads what running backups keep from being compacted or deleted. A pin expires unless its backup renews it. */
public final class BackupPins {
    public static final String TABLE = "backup.pins";
    /** The row of the one backup to the store that may run at a time. It pins all topics. */
    public static final String STORE = "store";

    private BackupPins() {}

    /** @param subject the ids of the topics or, for {@link #STORE}, its owner */
    public static ByteString row(long untilMs, String subject) {
        return ByteString.copyFromUtf8(untilMs + " " + subject);
    }

    /** The subjects of the pins that have not expired, by their rows. */
    public static Map<String, String> live(ClusterImage image, long nowMs) {
        Map<String, String> subjects = new TreeMap<>();
        image.table(TABLE).rows().forEach((key, row) -> {
            String[] parts = row.toStringUtf8().split(" ", 2);
            if (Long.parseLong(parts[0]) > nowMs) {
                subjects.put(key, parts[1]);
            }
        });
        return subjects;
    }

    /** Whether compaction must pause, because newer records would replace ones that a running backup needs. */
    public static boolean pausesCompaction(ClusterImage image, UUID topic, long nowMs) {
        Map<String, String> pins = live(image, nowMs);
        return (pins.containsKey(STORE) || pins.values().stream().anyMatch(ids -> ids.contains(topic.toString())))
                && image.topic(topic).filter(TopicImage::internal).isEmpty();
    }
}
