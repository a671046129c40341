package io.jofka.sdk.consume;

import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.OffsetReset;
import io.jofka.api.model.PartitionOffset;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.consume.ReadSettings.Reset;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.Nodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Partitions chosen by the application. Their offsets can be committed to a group that has no members. */
public final class ManualAssignment implements PartitionAssignment {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Nodes nodes;
    private final Fetcher fetcher;
    private final Admin admin;
    private final String group;
    private final Reset reset;
    private final Set<PartitionName> partitions;
    private boolean isAdded;
    private long askedNanos;

    /** {@code group} is empty if offsets are not committed. */
    public ManualAssignment(
            Nodes nodes, Fetcher fetcher, Admin admin, String group, Reset reset, Set<PartitionName> partitions) {
        this.nodes = nodes;
        this.fetcher = fetcher;
        this.admin = admin;
        this.group = group;
        this.reset = reset;
        this.partitions = Set.copyOf(partitions);
    }

    @Override
    public boolean prepare() {
        fetcher.run(FetchBuffer::takeRecreated);
        Set<PartitionName> open = isAdded ? fetcher.withBuffer(FetchBuffer::awaitingOffsets) : partitions;
        if (open.isEmpty() || (isAdded && System.nanoTime() - askedNanos < RETRY_NANOS)) {
            return true;
        }
        CommittedPositions stored = CommittedPositions.of(nodes, group);
        askedNanos = System.nanoTime();
        Map<PartitionName, Long> starts = new HashMap<>(stored.offsets());
        if (reset != Reset.NONE) {
            open.stream()
                    .filter(partition -> !starts.containsKey(partition))
                    .map(PartitionName::topic)
                    .distinct()
                    .toList()
                    .forEach(topic ->
                            offsets(admin, topic, reset.wireName(), open).forEach(starts::putIfAbsent));
        }
        fetcher.run(buffer -> {
            for (PartitionName partition : open) {
                Long at = starts.get(partition);
                if (isAdded) {
                    buffer.seek(partition, at == null ? 0 : at);
                } else {
                    buffer.add(partition, at == null ? 0 : at);
                }
                if (stored.pending().contains(partition)) {
                    buffer.awaitOffset(partition);
                } else if (at == null) {
                    buffer.reject(
                            partition, new DataException("No start offset for " + partition + ". Seek first.", null));
                }
            }
        });
        isAdded = true;
        return true;
    }

    @Override
    public long waitUntil(long endNanos) {
        long retryNanos = askedNanos + RETRY_NANOS;
        return retryNanos - endNanos < 0
                        && !fetcher.withBuffer(FetchBuffer::awaitingOffsets).isEmpty()
                ? retryNanos
                : endNanos;
    }

    /**
     * Returns the offsets of some partitions of a topic at a position or time, without those that have no matching record.
     * Others may be without a leader.
     */
    public static Map<PartitionName, Long> offsets(
            Admin admin, String topic, String at, Set<PartitionName> partitions) {
        Map<PartitionName, Long> offsets = new HashMap<>();
        for (PartitionOffset entry : admin.topics().offsets(topic, at).offsets()) {
            PartitionName partition = new PartitionName(topic, entry.partition());
            if (!partitions.contains(partition)) {
                continue;
            }
            if (entry.problem() != null) {
                throw new ProblemException(entry.problem());
            }
            Long offset = entry.offset();
            if (offset != null) {
                offsets.put(partition, offset);
            }
        }
        return offsets;
    }

    @Override
    public void commit(List<FetchPosition> offsets) {
        if (group.isEmpty()) {
            throw new IllegalStateException("A consumer without a group cannot commit offsets.");
        }
        if (!offsets.isEmpty()) {
            admin.groups().resetOffsets(group, new OffsetReset(null, null, null, offsets, null, null));
        }
    }

    @Override
    public void commit(List<FetchPosition> offsets, Consumer<Map<String, Object>> transaction) {
        if (group.isEmpty()) {
            throw new IllegalStateException("A consumer without a group cannot commit offsets.");
        }
        transaction.accept(Map.of("group", group, "offsets", offsets));
    }

    @Override
    public void close() {
        // nothing to release: no coordinator assigned these partitions
    }
}
