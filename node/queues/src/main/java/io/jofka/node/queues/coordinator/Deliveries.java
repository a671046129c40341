package io.jofka.node.queues.coordinator;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.FailureReason;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Locks records and reads them, for REST workers and webhooks. Thread-safe; blocks. */
public record Deliveries(Platform platform, QueueCoordination queues) {
    /** A coordinator cannot tell that this node has died, so it must not keep a request for long. */
    private static final int ROUND_MS = 2_000;

    /** How long a request goes on if the records that it has locked cannot be delivered. */
    private static final int MIN_RETRY_TIMEOUT_MS = 3_000;

    private static final long LONG_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A record under a lock. */
    public record Delivery(
            String topic, TopicPartition partition, LogRecord record, int sizeBytes, Range range, long lockId) {
        /** A record is a view of its batches, which a slow request must not keep in memory. */
        public Delivery copy() {
            return new Delivery(topic, partition, record.copy(), sizeBytes, range, lockId);
        }
    }

    /** Takes the records of one request. */
    public interface Receiver {
        /** Returns false if it has no room for this record. It has room for the first one. After a problem, the record is given back. */
        boolean take(Delivery delivery);

        /** Whether it still wants records. Expensive checks are worthwhile only after a long wait. */
        boolean isWaiting(boolean waitedLong);
    }

    /** Shortens a text to what a queue stores as the reason of a failure. */
    public static String truncateReason(String text) {
        return text.codePointCount(0, text.length()) <= FailureReason.MAX_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, FailureReason.MAX_LENGTH));
    }

    /**
     * Returns the results of the request's acknowledgements, once the receiver has records or the wait is over. Throws a
     * problem if there are records but none can be read. If an acknowledgement fails, the receiver gets no records.
     */
    public List<AckResult> receive(QueueRef queue, Exchange wanted, Receiver receiver) {
        long startNanos = platform.clock().nanos();
        Exchange.Builder request = wanted.toBuilder();
        List<AckResult> results = null;
        while (true) {
            request.setLockId(queues.newLockId())
                    .setWaitMs(Math.clamp(wanted.getWaitMs() - sinceMs(startNanos), 0, ROUND_MS));
            Reply reply = queues.ask(queue.request().setExchange(request));
            results = results == null ? reply.getResultsList() : results;
            request.clearAcks();
            boolean isWaiting = receiver.isWaiting(platform.clock().nanos() - startNanos >= LONG_WAIT_NANOS)
                    && results.stream().allMatch(AckResult.APPLIED::equals);
            Round round = new Round(queue, request.getLockId(), receiver, !isWaiting);
            reply.getRangesList().forEach(round::deliver);
            var _ = round.undelivered.send(queues, queue).join();
            int retryTimeoutMs = reply.getRangesCount() == 0 ? 0 : MIN_RETRY_TIMEOUT_MS;
            if (round.delivered || !isWaiting) {
                return results;
            } else if (sinceMs(startNanos) >= Math.max(wanted.getWaitMs(), retryTimeoutMs)) {
                if (round.unavailable != null) {
                    throw new ProblemException(round.unavailable.fault(), round.unavailable.detail());
                }
                return results;
            }
        }
    }

    private long sinceMs(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(platform.clock().nanos() - nanos);
    }

    private final class Round {
        private final QueueRef queue;
        private final long lockId;
        private final Receiver receiver;
        private final Undelivered undelivered;
        private final QueueReader.Cursor cursor = queues.reader().cursor();
        private boolean isFull;
        private boolean delivered;
        private QueueReader.Found.@Nullable Unavailable unavailable;

        Round(QueueRef queue, long lockId, Receiver receiver, boolean isFull) {
            this.queue = queue;
            this.lockId = lockId;
            this.receiver = receiver;
            this.undelivered = new Undelivered(lockId);
            this.isFull = isFull;
        }

        void deliver(Range range) {
            TopicPartition partition = Ids.of(range.getPartition());
            // the caller's rights were checked for the topics that the queue had then
            String topic = platform.topicName(partition.topicId());
            if (!queue.topics().contains(topic)) {
                isFull = true;
                delivered = true;
            }
            long offset = range.getFirst();
            int records = 0;
            long bytes = 0;
            while (offset <= Undelivered.last(range) && !isFull) {
                QueueReader.Found found = cursor.read(partition, range, offset);
                if (!(found instanceof QueueReader.Found.Present(LogRecord record, int sizeBytes))) {
                    unavailable = found instanceof QueueReader.Found.Unavailable why ? why : unavailable;
                    offset = undelivered.absent(cursor.affected(partition, range), offset, found);
                    continue;
                }
                try {
                    isFull = !receiver.take(new Delivery(topic, partition, record, sizeBytes, range, lockId));
                    if (!isFull) {
                        offset++;
                        records++;
                        bytes += sizeBytes;
                    }
                } catch (ProblemException behind) {
                    unavailable = new QueueReader.Found.Unavailable(
                            behind.problem().fault(), behind.problem().detail());
                    offset = undelivered.absent(range, offset, unavailable);
                }
            }
            if (offset <= Undelivered.last(range)) {
                undelivered.giveBack(range, offset);
            }
            if (records > 0) {
                delivered = true;
                platform.traffic().fetched(partition, "", queue.name(), records, bytes);
            }
        }
    }
}
