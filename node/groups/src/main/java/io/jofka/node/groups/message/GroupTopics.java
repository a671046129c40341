package io.jofka.node.groups.message;

import io.jofka.node.access.AclIndex;
import io.jofka.node.shard.Topics;
import java.util.OptionalInt;

/**
 * An immutable view of the topics and group settings, passed in with every step. Pass the same object while nothing
 * changes, since matches of patterns are cached for it.
 */
public interface GroupTopics extends Topics {
    /** Decides which topics the patterns of subscribers can match; the same object while it decides the same. */
    default AclIndex acls() {
        return AclIndex.empty();
    }

    /** The settings for a streams group. */
    default StreamsSettings streams(String group) {
        return StreamsSettings.DEFAULTS;
    }

    /** The configured session timeout for members of the consumer protocol; empty: not set. */
    default OptionalInt sessionTimeoutMs(String group) {
        return OptionalInt.empty();
    }

    /** The configured heartbeat interval for members of the consumer protocol; empty: not set. */
    default OptionalInt heartbeatMs(String group) {
        return OptionalInt.empty();
    }

    /** A lower bound for new group epochs. It exceeds all epochs in lost records, so that old cursors stay invalid. */
    default int minEpoch() {
        return 0;
    }
}
