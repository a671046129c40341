package io.jofka.tests.product.model;

import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** How far a cursor or a group has read. */
public final class ReaderFacts {
    /** After this time, an offset may expire if the records at it are deleted. */
    private static final Duration OFFSET_RETENTION = Duration.ofDays(7);

    /** @param topic which had the name when a member joined last */
    private record Subscription(long sinceMs, Optional<TopicFacts> topic) {}

    private final String name;
    private final InstantSource calendar;
    /** Behind the position of the current member or cursor. */
    private final Set<RecordFacts> received = new HashSet<>();
    /** Behind the committed offsets, with the time of their commit. */
    private final Map<RecordFacts, Long> confirmed = new HashMap<>();
    /** May be on either side of the committed offsets. */
    private final Set<RecordFacts> optional = new HashSet<>();
    /** By the names of topics. */
    private final Map<String, Subscription> subscriptions = new HashMap<>();

    private final Set<TopicFacts> resetTopics = new HashSet<>();

    public ReaderFacts(String name, InstantSource calendar) {
        this.name = name;
        this.calendar = calendar;
    }

    /** @param reportsGaps whether the interface names the records that were deleted before they were read */
    public void receive(TopicFacts topic, SeenRecord seen, boolean reportsGaps) {
        RecordFacts record = topic.observeCurrent(seen);
        Rule.REPEATED.check(!hasPassed(record), () -> name + " has got " + record + " of " + topic.name() + " again");
        List<RecordFacts> earlier =
                topic.records().stream().filter(other -> other.isBefore(record)).toList();
        boolean hadPosition = earlier.stream().anyMatch(this::keepsPosition);
        for (RecordFacts other : earlier) {
            boolean isSilentGap = reportsGaps && hadPosition && other.isCommitted() && !other.mayBeCompacted;
            Rule.SKIPPED.check(
                    !isOwed(other) || !(other.mustExist() || isSilentGap),
                    () -> name + " has got " + record + " of " + topic.name() + ", but not " + other);
        }
        received.addAll(earlier);
        received.add(record);
    }

    /** The interface has said that these offsets were deleted. */
    public void receiveGap(TopicFacts topic, int partition, long from, long to) {
        for (RecordFacts record : topic.records()) {
            if (record.partition == partition && record.offset >= from && record.offset < to) {
                Rule.LOST.check(!record.mustExist(), () -> name + " was told that " + record + " is deleted");
                optional.add(record);
            }
        }
    }

    /** The interface has said that nothing is left to read. */
    public void reachEnd(TopicFacts topic) {
        for (RecordFacts record : topic.required()) {
            Rule.SKIPPED.check(
                    !isOwed(record), () -> name + " is at the end of " + topic.name() + " without " + record);
        }
        // a lagging replica may still have them, but the position is beyond them
        topic.records().stream()
                .filter(RecordFacts::mayBeDeleted)
                .filter(this::isOwed)
                .forEach(optional::add);
    }

    private boolean hasPassed(RecordFacts record) {
        return received.contains(record) || confirmed.containsKey(record);
    }

    private boolean isOwed(RecordFacts record) {
        return !hasPassed(record) && !optional.contains(record);
    }

    /** Whether the reader is behind this record even if the following ones are deleted. */
    private boolean keepsPosition(RecordFacts record) {
        return received.contains(record) || !isOld(confirmed.getOrDefault(record, 0L));
    }

    private boolean isOld(long timeMs) {
        return calendar.millis() - timeMs > OFFSET_RETENTION.toMillis();
    }

    /** The position was sent as a commit, with this result. */
    public void commit(Certainty isCommitted) {
        if (isCommitted == Certainty.CERTAIN) {
            received.forEach(record -> confirmed.putIfAbsent(record, calendar.millis()));
        } else if (isCommitted == Certainty.OPEN) {
            optional.addAll(received);
        }
    }

    /** Returns what happens if the commits from now on are lost. */
    public Runnable lossOfLaterCommits() {
        Set<RecordFacts> earlier = Set.copyOf(confirmed.keySet());
        return () -> {
            confirmed.keySet().stream()
                    .filter(record -> !earlier.contains(record))
                    .forEach(optional::add);
            confirmed.keySet().retainAll(earlier);
        };
    }

    /** Another site knows the offsets of the group, but not when it has subscribed. */
    void forgetSubscriptions() {
        subscriptions.replaceAll((_, _) -> new Subscription(0, Optional.empty()));
    }

    /** The next member continues from the committed offsets. */
    public void leave() {
        received.clear();
    }

    /** A member that starts at the latest offset joins. That applies only to what the group finds the first time. */
    public void subscribeAtEnd(String topicName, Optional<TopicFacts> topic) {
        Subscription last = subscriptions.get(topicName);
        subscriptions.put(topicName, new Subscription(last == null ? calendar.millis() : last.sinceMs(), topic));
        if (last == null) {
            // partitions that were reset keep their offsets
            topic.ifPresent(facts -> {
                if (resetTopics.contains(facts)) {
                    optional.addAll(facts.records());
                } else {
                    skipToEnd(facts);
                }
            });
        } else if (isOld(last.sinceMs()) && !last.topic().equals(topic)) {
            // an idle group forgets a name while no topic has it
            topic.ifPresent(facts -> optional.addAll(facts.records()));
        }
    }

    private void skipToEnd(TopicFacts topic) {
        optional.addAll(topic.records());
        topic.required().forEach(record -> confirmed.put(record, calendar.millis()));
    }

    /** An administrator has moved the offsets of this topic to its end or its start. */
    public void reset(TopicFacts topic, boolean toEnd) {
        topic.records().forEach(confirmed::remove);
        topic.records().forEach(optional::remove);
        if (toEnd) {
            skipToEnd(topic);
        }
        resetTopics.add(topic);
    }

    /** Checks the lag, which counts offsets, including those of markers and of aborted and compacted records. */
    public void checkLag(TopicFacts topic, long lag) {
        long least = topic.required().stream()
                .filter(record -> !confirmed.containsKey(record) && !optional.contains(record))
                .count();
        long most = topic.hasTransactions()
                ? Long.MAX_VALUE
                : topic.records().stream()
                        .filter(record -> record.stored != Certainty.IMPOSSIBLE && !confirmed.containsKey(record))
                        .count();
        Rule.ANSWER.check(
                least <= lag && lag <= most,
                () -> "the lag of " + name + " in " + topic.name() + " is " + lag + ", not " + least + " to " + most);
    }
}
