package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.metadata.TopicSettings;

/**
 * The rules for which the leader would reject the whole batch of a record. They are checked before the first append, so that a
 * request is not stored in part.
 *
 * @param maxBeforeMs how much a timestamp may be before the node's time
 * @param maxAfterMs how much it may be after that time
 */
public record TopicRules(boolean requiresKey, long maxBeforeMs, long maxAfterMs) {
    static final TopicRules NONE = new TopicRules(false, Long.MAX_VALUE, Long.MAX_VALUE);

    static TopicRules of(TopicSettings topic) {
        return topic.logAppendTime()
                ? new TopicRules(topic.compact(), Long.MAX_VALUE, Long.MAX_VALUE)
                : new TopicRules(topic.compact(), topic.timestampBeforeMaxMs(), topic.timestampAfterMaxMs());
    }

    /** Returns false if it has reported an error. */
    boolean check(RecordFields record, long nowMs, RecordLocation location, RecordErrors errors) {
        if (requiresKey && record.key == null) {
            errors.add(Fault.INVALID_RECORD, location.pointer(""), "Records in a compacted topic must have a key.");
            return false;
        }
        long aheadMs = record.timestampMs < 0 ? 0 : record.timestampMs - nowMs;
        if (aheadMs > maxAfterMs || -aheadMs > maxBeforeMs) {
            errors.add(
                    Fault.INVALID_TIMESTAMP,
                    location.pointer(""),
                    "The timestamp " + record.timestampMs + " is further from the node's time than message.timestamp."
                            + (aheadMs > 0 ? "after" : "before") + ".max.ms of the topic allows.");
            return false;
        }
        return true;
    }
}
