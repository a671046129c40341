package io.jofka.node.queues.rest;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueReader;
import io.jofka.node.queues.coordinator.Undelivered;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** Reads the records of ranges, and keeps those that match a condition. For one request; blocks, and throws problems. */
record RangeFilter(QueueReader.Cursor cursor, BiPredicate<TopicPartition, LogRecord> condition)
        implements UnaryOperator<List<Range>> {
    @Override
    public List<Range> apply(List<Range> ranges) {
        List<Range> selected = new ArrayList<>();
        for (Range range : ranges) {
            long end = Undelivered.last(range) + 1;
            long first = range.getFirst();
            for (long offset = first; offset <= end; offset++) {
                if (offset == end || !matches(range, offset)) {
                    if (offset > first) {
                        selected.add(range.toBuilder()
                                .setFirst(first)
                                .setCount((int) (offset - first))
                                .setBytes((int) (range.getBytes() * (offset - first) / range.getCount()))
                                .build());
                    }
                    first = offset + 1;
                }
            }
        }
        return selected;
    }

    private boolean matches(Range range, long offset) {
        TopicPartition partition = Ids.of(range.getPartition());
        QueueReader.Found found = cursor.read(partition, range, offset);
        if (found instanceof QueueReader.Found.Unavailable(Fault fault, String detail)) {
            throw new ProblemException(fault, detail);
        }
        return found instanceof QueueReader.Found.Present(LogRecord record, int _) && condition.test(partition, record);
    }
}
