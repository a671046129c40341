package io.jofka.tests.product.model;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The records and settings of a topic. A topic that is created again has new facts. */
public final class TopicFacts {
    public static final Duration COMPACTION_LAG = Duration.ofHours(1);
    private static final Duration TOMBSTONE_RETENTION = Duration.ofDays(1);

    /** @param retentionMs -1 for no limit */
    public record Cleanup(boolean deletes, long retentionMs, boolean compacts, boolean isTiered) {
        boolean hasExpired(long ageMs) {
            return deletes && retentionMs >= 0 && ageMs > retentionMs;
        }

        /** A record may wait for those that are written within this time after it, since they expire together. */
        long maxDelayMs() {
            return deletes && retentionMs >= 0 ? retentionMs / 2 : Long.MAX_VALUE / 2;
        }
    }

    private final String name;
    private final InstantSource calendar;
    private final List<RecordFacts> records = new ArrayList<>();
    private final Map<String, RecordFacts> byId = new HashMap<>();
    private final Map<Integer, NavigableMap<Long, RecordFacts>> byOffset = new HashMap<>();
    private final Map<Integer, Long> truncatedBefore = new HashMap<>();
    private final int partitionsAtCreation;
    private int partitions;
    private Cleanup cleanup;

    /** The longest {@link Cleanup#maxDelayMs} that the topic has had. */
    private long maxDelayMs;

    /** A restore writes all records again. */
    private long restoredMs;

    /** By this time, a link has written the records to the active site. */
    private long copiedMs;

    public TopicFacts(String name, int partitions, Cleanup cleanup, InstantSource calendar) {
        this.name = name;
        this.partitions = partitions;
        this.partitionsAtCreation = partitions;
        this.cleanup = cleanup;
        this.calendar = calendar;
        maxDelayMs = cleanup.maxDelayMs();
    }

    /** The topic as a backup has it. Running transactions are aborted there. */
    public TopicFacts copy(String newName) {
        applyCleanup();
        return copyAsItWas(newName);
    }

    /** The topic that a restore makes of this {@link #copy}. Its records stay for the whole retention, however old the backup is. */
    public TopicFacts restoredAs(String newName) {
        TopicFacts restored = copyAsItWas(newName);
        restored.restoredMs = calendar.millis();
        return restored;
    }

    private TopicFacts copyAsItWas(String newName) {
        TopicFacts copy = new TopicFacts(newName, partitions, cleanup, calendar);
        Map<TransactionFacts, TransactionFacts> transactions = new HashMap<>();
        for (RecordFacts record : records) {
            RecordFacts same =
                    record.copy(transactions.computeIfAbsent(record.transaction, one -> one.ended(calendar.millis())));
            copy.add(same);
            if (same.offset >= 0) {
                copy.offsets(same.partition).put(same.offset, same);
            }
        }
        copy.truncatedBefore.putAll(truncatedBefore);
        copy.maxDelayMs = maxDelayMs;
        copy.restoredMs = restoredMs;
        return copy;
    }

    public String name() {
        return name;
    }

    public int partitions() {
        return partitions;
    }

    public int partitionsAtCreation() {
        return partitionsAtCreation;
    }

    public Cleanup cleanup() {
        return cleanup;
    }

    public void addPartition() {
        partitions++;
    }

    public void configure(Cleanup changed) {
        applyCleanup();
        cleanup = changed;
        maxDelayMs = Math.max(maxDelayMs, changed.maxDelayMs());
    }

    /** The copy of a link becomes the topic. It is not tiered. */
    void switchSites() {
        configure(new Cleanup(cleanup.deletes(), cleanup.retentionMs(), cleanup.compacts(), false));
        copiedMs = calendar.millis();
    }

    /** All records, with their current deletions. */
    List<RecordFacts> records() {
        applyCleanup();
        return records;
    }

    public void send(RecordFacts record) {
        record.sentMs = calendar.millis();
        record.writtenMs = record.sentMs;
        add(record);
    }

    private void add(RecordFacts record) {
        records.add(record);
        byId.put(record.id(), record);
    }

    public void reject(RecordFacts record) {
        record.stored = Certainty.IMPOSSIBLE;
    }

    /** The response to a request that was sent after all earlier ones had theirs, or to a repeat of it. */
    public void acknowledge(RecordFacts record, int partition, long offset) {
        boolean isNew = record.offset < 0;
        place(record, partition, offset);
        Long later = offsets(partition).higherKey(offset);
        Rule.ONCE.check(!isNew || later == null, () -> name + " has stored " + record + ", before offset " + later);
    }

    private NavigableMap<Long, RecordFacts> offsets(int partition) {
        return byOffset.computeIfAbsent(partition, _ -> new TreeMap<>());
    }

    private void place(RecordFacts record, int partition, long offset) {
        String place = "offset " + offset + " of partition " + partition;
        Rule.ONCE.check(
                record.offset < 0 || (record.partition == partition && record.offset == offset),
                () -> name + " has " + record + " and again at " + place);
        RecordFacts other = offsets(partition).putIfAbsent(offset, record);
        Rule.ONCE.check(
                other == null || other == record, () -> name + " has " + other + " and then " + record.id() + " there");
        if (record.offset < 0) {
            record.writtenMs = calendar.millis();
        }
        record.stored = Certainty.CERTAIN;
        record.partition = partition;
        record.offset = offset;
        record.isTruncated = offset < truncatedBefore.getOrDefault(partition, 0L);
    }

    /** Checks a record that a reader of committed records has got. */
    public RecordFacts observe(SeenRecord seen) {
        RecordFacts record = byId.get(seen.id());
        if (record == null || !record.mayBeCommitted()) {
            throw Rule.INVISIBLE.violation(name + " has returned " + seen.id() + ", which "
                    + (record == null ? "was not sent to it" : "was rejected or not committed"));
        }
        place(record, seen.partition(), seen.offset());
        record.transaction.observeCommitted();
        Rule.ONCE.check(
                Objects.equals(seen.key(), record.key())
                        && Objects.equals(seen.value(), record.value())
                        && seen.timestampMs() == record.timestampMs(),
                () -> name + " has changed " + record + " to " + seen);
        return record;
    }

    /** The same for a reader that holds no records from before a truncation. */
    public RecordFacts observeCurrent(SeenRecord seen) {
        RecordFacts record = observe(seen);
        Rule.INVISIBLE.check(!record.isTruncated, () -> name + " has returned " + record + " after its truncation");
        return record;
    }

    public void truncate(int partition, long beforeOffset) {
        truncatedBefore.merge(partition, beforeOffset, Math::max);
        offsets(partition).headMap(beforeOffset).values().forEach(record -> record.isTruncated = true);
    }

    /** A failover has lost the end of a partition, whose offsets will name other records. */
    public void loseFrom(int partition, long offset) {
        Map<Long, RecordFacts> lost = offsets(partition).tailMap(offset);
        records.removeAll(lost.values());
        lost.values().forEach(record -> byId.remove(record.id()));
        lost.clear();
    }

    /** Checks a read of a copy that may be behind. */
    public void checkPrefix(List<RecordFacts> read) {
        for (RecordFacts record : required()) {
            Rule.COPIED.check(
                    read.contains(record) || read.stream().noneMatch(record::isBefore),
                    () -> "the copy of " + name + " has later records, but not " + record);
        }
    }

    /** Marks what retention and compaction may have removed by now. */
    private void applyCleanup() {
        long nowMs = calendar.millis();
        for (RecordFacts record : records) {
            long ageMs = nowMs - record.sentMs;
            record.mayBeExpired |= cleanup.hasExpired(Math.min(ageMs, nowMs - restoredMs));
            record.mayBeCompacted |= cleanup.compacts()
                    && (record.key() == null
                            || (record.value() == null && ageMs > TOMBSTONE_RETENTION.toMillis())
                            || sameKey(record).anyMatch(other -> other.mayBeCommitted() && record.mayBeBefore(other)));
        }
    }

    private Stream<RecordFacts> sameKey(RecordFacts record) {
        return records.stream().filter(other -> record.key() != null && Objects.equals(record.key(), other.key()));
    }

    /** Whether a running transaction may keep readers of committed records from this one. */
    boolean isHeldBack(RecordFacts record) {
        return running().anyMatch(other -> other.mayBeBefore(record));
    }

    private Stream<RecordFacts> running() {
        return records.stream().filter(record -> record.transaction.isRunning());
    }

    public boolean hasRunningTransaction() {
        return running().findAny().isPresent();
    }

    public boolean hasRunningTransaction(int partition) {
        return running().anyMatch(record -> record.partition < 0 || record.partition == partition);
    }

    boolean hasTransactions() {
        return records.stream().anyMatch(record -> record.transaction.endedMs() != 0);
    }

    /** Whether its content can change without a request. */
    public boolean isBeingCleaned() {
        return cleanup.isTiered() || cleanup.compacts() || records().stream().anyMatch(RecordFacts::mayBeDeleted);
    }

    /** The records that every reader from the start must get now. */
    public List<RecordFacts> required() {
        return records().stream()
                .filter(record -> record.mustExist() && !isHeldBack(record))
                .toList();
    }

    /** How many committed records a partition may have from this offset on. */
    public long countFrom(int partition, long offset) {
        return offsets(partition).tailMap(offset).values().stream()
                .filter(RecordFacts::mayBeCommitted)
                .count();
    }

    /** Checks a read from the start to the end, of the records that the filter selects. */
    public void checkComplete(List<RecordFacts> read, Predicate<RecordFacts> filter) {
        Set<RecordFacts> seen = Set.copyOf(read);
        Rule.REPEATED.check(seen.size() == read.size(), () -> "one read of " + name + " has a record twice: " + read);
        for (RecordFacts record : required()) {
            Rule.LOST.check(seen.contains(record) || !filter.test(record), () -> name + " lacks " + record);
        }
        for (RecordFacts record : read) {
            Rule.ANSWER.check(filter.test(record), () -> "a filtered read of " + name + " has returned " + record);
            // compaction never removes the newer of two records first
            sameKey(record)
                    .filter(newer -> record.isBefore(newer) && newer.isCommitted() && !isHeldBack(newer))
                    .max(Comparator.comparingLong(RecordFacts::offset))
                    .filter(newest -> !seen.contains(newest) && filter.test(newest) && newest.value() == null)
                    .ifPresent(tombstone -> {
                        throw Rule.INVISIBLE.violation(
                                name + " has " + record + ", but no longer its tombstone " + tombstone);
                    });
        }
    }

    /** Checks the result of a lookup, which must not omit a record that a running transaction holds back. */
    public void checkLatest(RecordFacts found) {
        List<RecordFacts> newer = sameKey(found)
                .filter(other -> found.isBefore(other) && other.isCommitted())
                .toList();
        Rule.ANSWER.check(newer.isEmpty(), () -> "a lookup in " + name + " has returned " + found + ", not " + newer);
    }

    /** A lookup has found no record with this key. */
    public void checkUnknown(String key) {
        for (RecordFacts record : records()) {
            Rule.LOST.check(
                    !key.equals(record.key()) || !record.mustExist(),
                    () -> "a lookup in " + name + " has missed " + record);
        }
    }

    /** A lookup has found a tombstone, which must be the last record with this key in its partition. */
    public void checkDeleted(String key) {
        Rule.ANSWER.check(
                records.stream()
                        .filter(record -> key.equals(record.key()) && record.value() == null && record.mayBeCommitted())
                        .anyMatch(tombstone -> sameKey(tombstone)
                                .noneMatch(other -> tombstone.isBefore(other) && other.isCommitted())),
                () -> "a lookup in " + name + " says that " + key + " is deleted");
    }

    /**
     * Whether retention or compaction must remove this record soon, unless a queue holds it.
     *
     * @param recoveredMs the last recovery from a crash, which may not know when the records were written
     */
    public boolean isDue(RecordFacts record, long recoveredMs) {
        long renewedMs = Math.max(recoveredMs, Math.max(restoredMs, copiedMs));
        long quietMs = calendar.millis() - Math.max(renewedMs, lastWriteMs(record, Long.MAX_VALUE));
        long ageMs = calendar.millis()
                - Math.max(renewedMs, lastWriteMs(record, Math.max(renewedMs, record.writtenMs) + maxDelayMs));
        return cleanup.hasExpired(ageMs)
                || (cleanup.compacts()
                        && quietMs > COMPACTION_LAG.toMillis()
                        && (record.key() == null
                                || sameKey(record).anyMatch(newer -> newer.mustExist() && record.isBefore(newer))));
    }

    /** The last write to the partition of a record, of those that began by the given time. A marker counts too. */
    private long lastWriteMs(RecordFacts record, long untilMs) {
        return records.stream()
                .filter(other -> other.partition < 0 || other.partition == record.partition)
                .filter(other -> other.sentMs <= untilMs)
                .mapToLong(other -> Math.max(other.writtenMs, other.transaction.endedMs()))
                .max()
                .orElseThrow();
    }
}
