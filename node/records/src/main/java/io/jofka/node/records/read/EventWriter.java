package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import io.jofka.node.rest.stream.SseEncoder;
import java.util.function.Supplier;

/**
 * Writes records as server-sent events: one {@code record} event per record, whose id is the cursor after that
 * record. With many positions, the cursor is sent only once after each page. Not thread-safe.
 */
public final class EventWriter implements RecordSink {
    private static final int CURSOR_EACH_POSITIONS = 64;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int SKIPPED_PER_CURSOR_EVENT = 1_000;
    private static final int RETRY_MS = 1_000;

    private final JsonOut out = new JsonOut(0);
    private final SseEncoder events = new SseEncoder(out);
    private final GuardedStream stream;
    private final Supplier<String> cursor;
    private final RecordWriter writer;
    private final boolean withTopic;
    private boolean sendsCursorPerRecord = true;
    private boolean sent;
    private int skippedRecords;

    public EventWriter(
            DataContext context,
            GuardedStream stream,
            Supplier<String> cursor,
            RecordFormat format,
            boolean withTopic) {
        this.stream = stream;
        this.cursor = cursor;
        this.writer = new RecordWriter(context, out, format, withTopic);
        this.withTopic = withTopic;
    }

    /** Sends the reconnection time and the initial cursor. */
    public void open() {
        events.retry(RETRY_MS);
        writeCursorEvent();
        flush();
    }

    /** Sets the current number of positions in the cursor. */
    public void setPositionCount(int count) {
        sendsCursorPerRecord = count <= CURSOR_EACH_POSITIONS;
    }

    @Override
    public void record(Position position, LogRecord record) {
        int length = out.length();
        begin(position, record.offset() + 1);
        writer.writeOrUndo(length, position, record);
        end();
    }

    @Override
    public long decodedBytes() {
        return writer.decodedBytes();
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        begin(position, lastOffset + 1);
        writer.unreadable(position.topic(), position.partition().partition(), offset, lastOffset, why);
        end();
    }

    private void begin(Position position, long next) {
        if (sendsCursorPerRecord) {
            long before = position.next();
            position.moveTo(next);
            events.id(cursor.get());
            position.moveTo(before);
        }
        events.event("record").data();
    }

    private void end() {
        events.end();
        if (out.length() >= CHUNK_BYTES || writer.hasDeferred()) {
            flush();
            sent = true;
        }
    }

    /**
     * Ends a page, in which {@code records} of {@code scanned} records were returned. Filtered-out records also advance
     * the id, so that a client that reconnects does not scan them again. Returns whether anything was sent since the
     * last page.
     */
    public boolean endPage(int records, int scanned) {
        skippedRecords += Math.max(0, scanned - records);
        if ((records > 0 && !sendsCursorPerRecord) || skippedRecords >= SKIPPED_PER_CURSOR_EVENT) {
            writeCursorEvent();
        }
        boolean any = out.length() > 0 || sent;
        flush();
        sent = false;
        return any;
    }

    /** Sends an event without data, only for its id. */
    private void writeCursorEvent() {
        events.id(cursor.get()).end();
        skippedRecords = 0;
    }

    /** Starts an event. Write one line of JSON, then call {@link #close}. */
    public JsonOut event(String name) {
        return events.event(name).data();
    }

    /** Ends an event started with {@link #event}. */
    public void close() {
        events.end();
    }

    /**
     * Reports that the client was too slow or missed deleted records.
     *
     * @param detail the first members of the event
     */
    public void writeLagged(String detail) {
        String now = cursor.get();
        JsonOut data = events.id(now).event("lagged").data();
        data.raw('{').ascii(detail).ascii(",\"cursor\":\"").ascii(now).ascii("\"}");
        events.end();
    }

    public void gap(MultiPartitionReader.DeletedRange lag) {
        JsonOut detail = new JsonOut(128);
        detail.ascii("\"reason\":\"deleted\",\"gap\":");
        TopicPage.writeDeletedRange(detail, lag, withTopic);
        writeLagged(new String(detail.array(), 0, detail.length(), java.nio.charset.StandardCharsets.UTF_8));
    }

    public void heartbeat() {
        events.comment(" heartbeat");
        if (skippedRecords > 0) {
            writeCursorEvent();
        }
        flush();
    }

    public void flush() {
        boolean hasCaughtUp = out.length() < CHUNK_BYTES;
        writer.send(stream::send);
        if (hasCaughtUp) {
            out.trimIfLarge();
        }
    }
}
