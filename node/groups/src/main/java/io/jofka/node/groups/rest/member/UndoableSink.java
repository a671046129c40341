package io.jofka.node.groups.rest.member;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.records.read.MultiPartitionReader.DeletedRange;
import io.jofka.node.records.read.Position;
import io.jofka.node.records.read.RecordSink;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes records on, and can move their positions back if they do not reach the client. Used for one page. */
final class UndoableSink implements RecordSink {
    private final RecordSink sink;
    private final Map<Position, Long> starts = new HashMap<>();
    private int records;
    private @Nullable ProblemException rejection;

    UndoableSink(RecordSink sink) {
        this.sink = sink;
    }

    @Override
    public void record(Position position, LogRecord record) {
        pass(position, () -> sink.record(position, record));
    }

    @Override
    public void unreadable(Position position, long offset, long lastOffset, String why) {
        pass(position, () -> sink.unreadable(position, offset, lastOffset, why));
    }

    private void pass(Position position, Runnable call) {
        starts.computeIfAbsent(position, Position::next);
        try {
            call.run();
            records++;
        } catch (ProblemException rejected) {
            rejection = rejected;
            throw rejected;
        }
    }

    @Override
    public long decodedBytes() {
        return sink.decodedBytes();
    }

    /** Whether the sink has rejected a record with this problem, after it had taken others. */
    boolean endsPage(ProblemException problem) {
        return records > 0 && problem.equals(rejection);
    }

    /** Makes {@link #undo} also return to the start of records that were skipped. */
    void skipped(DeletedRange range) {
        starts.put(range.position(), range.fromOffset());
    }

    void undo() {
        starts.forEach(Position::moveTo);
    }
}
