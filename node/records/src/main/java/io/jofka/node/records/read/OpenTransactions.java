package io.jofka.node.records.read;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** An open transaction hides all later records of its partition, also those that other producers have committed. Thread-safe. */
public record OpenTransactions(Clock clock, FetchService log, OffsetService offsets) {
    private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Waits until no transaction hides a record that the topic has now. Throws a problem if one stays open. */
    public void awaitEnd(TopicImage topic) {
        List<Position> hidden = new ArrayList<>();
        for (int number = 0; number < topic.partitions().size(); number++) {
            TopicPartition partition = new TopicPartition(topic.id(), number);
            PartitionOffsets now = Lookups.getOrThrow(offsets.offsets(partition, -1));
            if (now.lastStableOffset() < now.highWatermark()) {
                hidden.add(new Position(topic.name(), partition, now.highWatermark() - 1));
            }
        }
        awaitVisible(hidden);
    }

    /** Waits until no transaction hides the records at these positions. Throws a problem if one stays open. */
    public void awaitVisible(List<Position> hidden) {
        long deadlineNanos = clock.nanos() + WAIT_NANOS;
        hidden.forEach(last -> awaitVisible(last, deadlineNanos));
    }

    private void awaitVisible(Position last, long deadlineNanos) {
        int waitMs = (int) Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - clock.nanos()));
        FetchOutcome.close(log.fetch(new FetchRequest(
                List.of(new FetchPosition(last.partition(), last.next(), 1)), 1, 1, waitMs, Isolation.READ_COMMITTED)));
        long stable = Lookups.getOrThrow(offsets.offsets(last.partition(), -1)).lastStableOffset();
        if (stable <= last.next()) {
            throw new ProblemException(
                    Fault.SEARCH_INCOMPLETE,
                    "An open transaction hides the records of partition "
                            + last.partition().partition() + " from offset " + stable
                            + " on. To read up to there, add isolation=readCommitted.");
        }
    }
}
