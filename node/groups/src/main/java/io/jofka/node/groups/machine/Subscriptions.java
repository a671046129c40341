package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupRecord.Member;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.Topics.Topic;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Finds the topics that members subscribe to. */
final class Subscriptions {
    final PatternMatches patterns = new PatternMatches();

    /** Only existing topics, sorted by id. */
    Map<UUID, Topic> of(Member member, GroupTopics topics) {
        Map<UUID, Topic> found = new TreeMap<>();
        for (String name : member.topics()) {
            topics.named(name).ifPresent(topic -> found.put(topic.id(), topic));
        }
        if (!member.pattern().isEmpty()) {
            patterns.of(member.pattern(), topics).forEach(topic -> found.put(topic.id(), topic));
        }
        return found;
    }

    /** Equal for the same ids and partition counts, and almost never for others. */
    static long hash(Collection<Topic> topics) {
        long hash = 0;
        for (Topic topic : topics) {
            long high = mix(topic.id().getMostSignificantBits() + topic.partitions());
            hash += mix(high ^ topic.id().getLeastSignificantBits());
        }
        return hash;
    }

    /** Every input bit changes half of the result (the finalizer of SplitMix64). */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
