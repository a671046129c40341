package io.jofka.node.queues.rest;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Corrects the counts of a coordinator by reading what it has not scanned, as far as that is little. For one request. */
final class Recount {
    private final QueueRecords records;
    private final Description.Builder counts;
    private long offsetsLeft = 10_000;
    private int readsLeft = 16;

    Recount(QueueRecords records, Description.Builder counts) {
        this.records = records;
        this.counts = counts;
    }

    /**
     * Returns what has to be added to the lag of the partition.
     *
     * @param unseen offsets beyond the end that the coordinator knows
     */
    long add(PartitionProgress progress, long unseen) {
        long offsets = progress.getUnscanned() + unseen;
        counts.setReady(counts.getReady() + unseen).setUnscanned(counts.getUnscanned() + unseen);
        if (offsets == 0 || offsets > offsetsLeft || !progress.hasScanned()) {
            return unseen;
        }
        offsetsLeft -= offsets;
        return read(progress)
                .map(ranges -> {
                    long all = ranges.stream().mapToLong(Range::getCount).sum();
                    long delayed = ranges.stream()
                            .filter(range -> range.getState() == State.DELAYED)
                            .mapToLong(Range::getCount)
                            .sum();
                    counts.setReady(counts.getReady() - offsets + all - delayed)
                            .setDelayed(counts.getDelayed() + delayed)
                            .setUnscanned(counts.getUnscanned() - offsets);
                    return all - progress.getUnscanned();
                })
                .orElse(unseen);
    }

    private Optional<List<Range>> read(PartitionProgress progress) {
        TopicPartition partition = Ids.of(progress.getPartition());
        boolean hasLeader = records.platform().leader(partition) >= 0;
        List<Range> ranges = new ArrayList<>();
        try {
            for (long next = progress.getScanned(); hasLeader && readsLeft-- > 0; ) {
                QueueRecords.Page page = records.unscanned(partition, next, false);
                ranges.addAll(page.ranges());
                if (page.isLast()) {
                    return Optional.of(ranges);
                }
                next = page.next();
            }
        } catch (ProblemException unavailable) {
            readsLeft = 0;
        }
        return Optional.empty();
    }
}
