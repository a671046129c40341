package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a task knows about the writers of a partition of one of the repartition topics. Each record says which
 * record it was made from, so that those that a writer repeats after a crash are skipped. Watermarks say how far a
 * writer is, so that the records of a slow writer are not treated as late.
 */
final class RepartitionTopic {
    /** In every record: where it comes from, or, in a watermark, the writer's time. */
    private static final String HEADER = "jofka";

    private static final int PATH_STEP = 0x9E3779B9;
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    /** Of the writer's task and topic, each with 4 bytes, the offset there and the index. */
    private static final int FROM_BYTES = 20;

    private static final int WATERMARK_BYTES = 12;

    private final int writers;
    private final Map<Long, long[]> lastSeen = new HashMap<>();
    private final Map<Integer, Long> times = new HashMap<>();
    private long leastTime = RecordQueue.UNKNOWN;

    RepartitionTopic(int writers) {
        this.writers = writers;
    }

    /**
     * Says which record a new one was made from.
     *
     * @param topic hash of the name of its topic
     * @param restarts how often the offsets of its topic began again
     * @param index number of the new one among those that were made from it
     */
    static Header sourceHeader(int task, int topic, int restarts, SourceRecord cause, int index) {
        // events that went through a call are behind others of the same topic
        int place = 31 * topic + restarts + PATH_STEP * cause.path();
        byte[] from = new byte[FROM_BYTES];
        INTS.set(from, 0, task);
        INTS.set(from, 4, place);
        LONGS.set(from, 8, cause.record().offset());
        INTS.set(from, 16, index);
        return new Header(HEADER, from);
    }

    /** What {@link #sourceHeader} needs to know of a topic's name. */
    static int hash(String topic) {
        return Arrays.hashCode(topic.getBytes(StandardCharsets.UTF_8));
    }

    static Header watermark(int task, long timeMs) {
        return new Header(
                HEADER,
                ByteBuffer.allocate(WATERMARK_BYTES)
                        .putInt(task)
                        .putLong(timeMs)
                        .array());
    }

    static boolean isInternal(Header header) {
        return header.name().equals(HEADER);
    }

    /** Whether the record has to be handled: it is no watermark, and none that was handled before. */
    boolean isNew(ConsumerRecord<byte[], byte[]> record) {
        byte[] header = Source.header(record, HEADER);
        if (header == null) {
            return true;
        }
        if (header.length == WATERMARK_BYTES) {
            ByteBuffer bytes = ByteBuffer.wrap(header);
            times.merge(bytes.getInt(), bytes.getLong(), Math::max);
            if (times.size() >= writers) {
                leastTime =
                        times.values().stream().mapToLong(Long::longValue).min().orElse(leastTime);
            }
            return false;
        }
        long[] last = lastSeen.get((long) LONGS.get(header, 0));
        long offset = (long) LONGS.get(header, 8);
        return last == null || offset > last[0] || (offset == last[0] && (int) INTS.get(header, 16) > last[1]);
    }

    /** A record that was new has been handled. */
    void markProcessed(ConsumerRecord<byte[], byte[]> record) {
        byte[] from = Source.header(record, HEADER);
        if (from != null) {
            long[] place = lastSeen.computeIfAbsent((long) LONGS.get(from, 0), writer -> new long[2]);
            place[0] = (long) LONGS.get(from, 8);
            place[1] = (int) INTS.get(from, 16);
        }
    }

    /** The lowest watermark of all writers; unknown until each has sent one. */
    long time() {
        return leastTime;
    }

    /** The last record seen of each writer: offset and index. */
    Map<Long, long[]> lastSeen() {
        return lastSeen;
    }

    /** The headers that a result takes over from the record that it was made from. */
    static List<Header> headers(Event<?, ?> event) {
        ConsumerRecord<byte[], byte[]> origin = event.origin();
        List<Header> headers = origin == null || origin.offset() < 0 ? List.of() : origin.headers();
        if (headers.isEmpty() || (headers.size() == 1 && RepartitionTopic.isInternal(headers.getFirst()))) {
            return List.of();
        }
        List<Header> external = new ArrayList<>(headers);
        external.removeIf(RepartitionTopic::isInternal);
        return external;
    }

    static List<Header> with(List<Header> headers, Header one) {
        List<Header> more = new ArrayList<>(headers);
        more.add(one);
        return more;
    }

    /** The newest watermark of each writer. */
    Map<Integer, Long> watermarks() {
        return times;
    }
}
