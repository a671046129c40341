package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The partition of one topic in a task: records that wait, the position, and the time that it has reached. */
final class RecordQueue {
    static final long UNKNOWN = Long.MIN_VALUE;
    private static final int VERSION = 1;
    /** The objects of a record, without its key and value. */
    private static final long RECORD_BYTES = 100;

    private final Source source;
    private final @Nullable RepartitionTopic repartition;
    private final int hash;
    private final ArrayDeque<ConsumerRecord<byte[], byte[]>> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private long position = -1;
    /** See {@link InputFingerprint}. */
    private long newestMs = UNKNOWN;

    private int lastHash;
    private long lastOffset = -1;
    private @Nullable UUID topicId;
    /** The topic that is read. It becomes {@link #topicId} when the position refers to it. */
    private @Nullable UUID openId;
    /** The last record that was processed, until it is hashed at the commit. */
    private @Nullable ConsumerRecord<byte[], byte[]> last;
    /** Of the topic; stored with the position. */
    private final int partitions;
    /** How often the offsets went back, because the topic was deleted and created again. */
    private int restarts;

    private long timeMs = UNKNOWN;
    /** See {@link IdlePartitions}. */
    private long followedMs = UNKNOWN;

    private boolean isAtEnd;
    private boolean wasAtEnd;
    /** When the last record arrived, or the task began. */
    private long receivedMs;
    /** When the partition last had no records beyond those that were added. */
    private long caughtUpMs = UNKNOWN;
    /** Whether a record is being processed. Meanwhile, the partition is not idle. */
    private boolean isHandling;

    private boolean isChanged;

    /** {@code writers} is how many tasks write to the topic; 0 if it is not the application's own. */
    RecordQueue(Source source, int writers, int partitions) {
        this.partitions = partitions;
        this.source = source;
        this.repartition = writers == 0 ? null : new RepartitionTopic(writers);
        this.hash = RepartitionTopic.hash(source.topic());
    }

    /** Builds the header that identifies the source record of a record in a repartition topic. */
    Header sourceHeader(int task, SourceRecord cause, int index) {
        return RepartitionTopic.sourceHeader(task, hash, restarts, cause, index);
    }

    Source source() {
        return source;
    }

    void add(ConsumerRecord<byte[], byte[]> record) {
        waiting.add(record);
        waitingBytes += size(record);
    }

    /** About how much memory the waiting records use. */
    long waitingBytes() {
        return waitingBytes;
    }

    static long size(ConsumerRecord<byte[], byte[]> record) {
        byte[] key = record.key();
        byte[] value = record.value();
        return RECORD_BYTES + (key == null ? 0 : key.length) + (value == null ? 0 : value.length);
    }

    /** Offset of the next record to handle; -1 if nothing was read yet. */
    long position() {
        return position;
    }

    /** See {@link Task#atEnd}. */
    void atEnd(boolean isRead, long newCaughtUpMs) {
        caughtUpMs = newCaughtUpMs;
        isAtEnd = isRead;
        wasAtEnd |= isRead && waiting.isEmpty();
    }

    void received(long clockMs) {
        receivedMs = clockMs;
    }

    /** Sets the position: at the first start, or because records were deleted. */
    void skipTo(long offset) {
        position = offset;
        topicId = openId;
        isChanged = true;
    }

    /** Whether the rows of a table are complete for the first time. */
    boolean isLoaded() {
        return wasAtEnd;
    }

    /** Whether records may come that are older than those of other topics. */
    boolean isAwaited() {
        return waiting.isEmpty() && !isAtEnd;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Timestamp of the next record. There must be one. */
    long headTime() {
        return waiting.getFirst().timestampMs();
    }

    /** Throws if the offsets have gone back, and the record may have been processed before. */
    ConsumerRecord<byte[], byte[]> take(RecordErrors errors) {
        ConsumerRecord<byte[], byte[]> record = waiting.remove();
        waitingBytes -= size(record);
        isHandling = true;
        if (record.offset() < position) {
            String change = record.topicPartition()
                    + " no longer has the records that the application has processed up to offset " + position;
            if (repartition == null && !fingerprint().isBefore(record)) {
                throw new TaskFailure(
                        change
                                + ", and those that it has are not newer, so they could count twice. Restore all topics of the application from one backup, or start it under another name.",
                        null);
            }
            errors.reportSkipped(
                    record.topic(),
                    change + ": the topic was created again. The task continues at " + record.offset()
                            + (record.offset() == 0
                                    ? "."
                                    : "; any earlier records of the new topic were deleted before they were read."));
            restarts++;
        }
        return record;
    }

    /** Whether the record has to go through the steps: it is no watermark, and was not seen before. */
    boolean isNew(ConsumerRecord<byte[], byte[]> record) {
        return repartition == null || repartition.isNew(record);
    }

    /** Advances the event time, except in repartition topics, which use the watermarks of their writers. */
    void advanceTime(long eventMs) {
        if (repartition == null && eventMs > timeMs) {
            timeMs = eventMs;
        }
    }

    /** A record is handled, or was a duplicate. */
    void markProcessed(ConsumerRecord<byte[], byte[]> record, boolean wasNew) {
        if (repartition != null && wasNew) {
            repartition.markProcessed(record);
        } else if (repartition != null) {
            timeMs = Math.max(timeMs, repartition.time());
        }
        isHandling = false;
        position = record.offset() + 1;
        lastOffset = record.offset();
        topicId = openId;
        newestMs = Math.max(newestMs, record.timestampMs());
        last = record;
        isChanged = true;
        wasAtEnd |= isAtEnd && waiting.isEmpty();
    }

    /** The time that the partition's own events have reached. */
    long eventTime() {
        return timeMs;
    }

    /** For a partition that has had no records for {@code idleMs}, that long before it was last known to be empty; otherwise unknown. */
    long idleUntil(long idleMs) {
        return waiting.isEmpty() && !isHandling && caughtUpMs != UNKNOWN && caughtUpMs - receivedMs >= idleMs
                ? caughtUpMs - idleMs
                : UNKNOWN;
    }

    void follow(long othersMs) {
        followedMs = othersMs;
    }

    /** The watermark of the partition. While it is idle, it follows other partitions, or the clock. */
    long time(TimeSettings settings) {
        if (repartition != null) {
            return Math.max(timeMs, repartition.time());
        }
        long idleUntilMs = idleUntil(settings.idleMs());
        return idleUntilMs == UNKNOWN ? timeMs : Math.max(timeMs, settings.followsClock() ? idleUntilMs : followedMs);
    }

    boolean isChanged() {
        return isChanged;
    }

    void committed() {
        isChanged = false;
    }

    byte[] toBytes() {
        Map<Long, long[]> lastSeen = repartition == null ? new HashMap<>() : repartition.lastSeen();
        Map<Integer, Long> watermarks = repartition == null ? Map.of() : repartition.watermarks();
        UUID id = topicId;
        ByteBuffer bytes = ByteBuffer.allocate(
                (repartition == null && id != null ? 65 : 41) + lastSeen.size() * 20 + watermarks.size() * 12);
        bytes.put((byte) VERSION)
                .putLong(position)
                .putInt(restarts)
                .putLong(timeMs)
                .putInt(lastSeen.size());
        lastSeen.forEach(
                (writer, place) -> bytes.putLong(writer).putLong(place[0]).putInt((int) place[1]));
        // the positions that earlier versions stored end here
        bytes.putLong(newestMs).putInt(fingerprint().lastHash()).putInt(partitions);
        watermarks.forEach((writer, watermark) -> bytes.putInt(writer).putLong(watermark));
        if (repartition == null && id != null) {
            bytes.putLong(lastOffset).putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        }
        return bytes.array();
    }

    InputFingerprint open(UUID id) {
        openId = id;
        return fingerprint();
    }

    private InputFingerprint fingerprint() {
        if (last != null) {
            lastHash = InputFingerprint.hash(last);
            last = null;
        }
        return new InputFingerprint(newestMs, lastHash, lastOffset, topicId);
    }

    /** @param hasKeysInState whether the number of partitions must still be the same */
    void restore(byte[] stored, boolean hasKeysInState) {
        ByteBuffer bytes = ByteBuffer.wrap(stored);
        int version = bytes.get();
        if (version != VERSION) {
            throw new TaskFailure(
                    "The positions of the application were written by a newer version of jofka-streams. Use that.",
                    null);
        }
        position = bytes.getLong();
        lastOffset = position - 1;
        restarts = bytes.getInt();
        timeMs = bytes.getLong();
        int lastSeen = bytes.getInt();
        Map<Long, long[]> seen = repartition == null ? new HashMap<>() : repartition.lastSeen();
        for (int i = 0; i < lastSeen; i++) {
            seen.put(bytes.getLong(), new long[] {bytes.getLong(), bytes.getInt()});
        }
        newestMs = source.hasEventTimes() || timeMs == UNKNOWN ? Long.MAX_VALUE : timeMs;
        if (bytes.hasRemaining()) {
            newestMs = bytes.getLong();
            lastHash = bytes.getInt();
            int before = bytes.getInt();
            if (repartition == null && bytes.hasRemaining()) {
                lastOffset = bytes.getLong();
                topicId = new UUID(bytes.getLong(), bytes.getLong());
            }
            if (hasKeysInState && lastOffset >= 0 && before != partitions) {
                throw TaskFailure.keysHaveMoved(source.topic(), partitions, before);
            }
            while (repartition != null && bytes.hasRemaining()) {
                repartition.watermarks().put(bytes.getInt(), bytes.getLong());
            }
        }
    }
}
