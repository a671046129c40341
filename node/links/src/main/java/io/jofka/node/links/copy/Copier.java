package io.jofka.node.links.copy;

import io.jofka.node.broker.replica.PartitionLeadership;
import io.jofka.node.common.PeriodicThread;
import io.jofka.node.common.TokenBucket;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourceFetcher;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.machine.CopyMachine;
import io.jofka.node.links.proto.LinkReport;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.PartitionNumbers;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Copies the partitions of one link that this node leads, on a thread of its own. */
public final class Copier implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Copier.class.getName());

    /** Of the responses that a link has in flight on one node. A single batch may be larger. */
    private static final int MAX_BYTES = 8 << 20;

    /** A response with a larger batch would endanger the heap. */
    private static final int HEAP_DIVISOR = 8;

    private static final int IDLE_MS = 100;
    private static final int RETRY_BACKOFF_MS = 1_000;
    private static final long REVIEW_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final CopyContext context;
    private final Platform platform;
    private final String name;
    private final PeriodicThread thread;
    private final TokenBucket rate;
    private volatile LinkReport report = LinkReport.getDefaultInstance();
    private volatile boolean closed;

    private Map<TopicPartition, PartitionCopy> partitions = Map.of();
    private LinkRow link = LinkRow.getDefaultInstance();
    private ForeignSchemas foreign = new ForeignSchemas(Set.of());
    private @Nullable SourceFetcher fetcher;
    private String failure = "";
    private long reviewedIndex = -1;
    private long reviewedNanos;

    public Copier(CopyContext context, String name) {
        this.context = context;
        this.platform = context.platform();
        this.name = name;
        this.reviewedNanos = nanos() - REVIEW_NANOS;
        this.rate = new TokenBucket(1, 0, nanos());
        this.thread = new PeriodicThread("jofka-link-" + name, this::step);
    }

    public void start() {
        thread.start();
    }

    /** At most a moment old. Thread-safe. */
    public LinkReport report() {
        return report;
    }

    private long step() {
        if (closed) {
            disconnect("the link is closed");
            thread.close();
            return 0;
        }
        try {
            if (nanos() - reviewedNanos >= REVIEW_NANOS) {
                review();
                publishReport();
            }
            return copy();
        } catch (SourceException | ProblemException e) {
            return fail(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Internal error in link " + name, e);
            return fail("Copying failed with an internal error: " + e);
        }
    }

    private long fail(String reason) {
        if (!failure.equals(reason)) {
            LOG.log(System.Logger.Level.WARNING, "Link " + name + " cannot copy: " + reason);
        }
        failure = reason;
        disconnect("");
        publishReport();
        return RETRY_BACKOFF_MS;
    }

    private long copy() {
        if (partitions.isEmpty()) {
            failure = "";
            disconnect("");
            return IDLE_MS;
        }
        if (fetcher == null) {
            long heapBytes = platform.node().memory().heapBytes();
            int maxBytes = (int) Math.min(Integer.MAX_VALUE, MAX_BYTES + heapBytes / HEAP_DIVISOR);
            fetcher = new SourceFetcher(context.sources().directory(), link, maxBytes, platform.clock());
        }
        List<PartitionCopy> ready = new ArrayList<>(partitions.size());
        boolean expectsMore = false;
        for (PartitionCopy partition : partitions.values()) {
            if (partition.prepare()) {
                ready.add(partition);
            } else {
                // without a problem, it waits only for milliseconds
                expectsMore |= partition.problem().isEmpty() && !partition.isOver();
            }
        }
        double limit = (double) link.getBytesPerSecond();
        if (limit > 0 && rate.delayNanos(limit, nanos()) > 0) {
            fetcher.poll(List.of(), 0, true);
        } else {
            fetcher.poll(ready, (int) Math.min(MAX_BYTES, limit > 0 ? limit : MAX_BYTES), expectsMore);
        }
        return 0;
    }

    private void received(long bytes) {
        failure = "";
        if (link.getBytesPerSecond() > 0) {
            rate.use((double) bytes, (double) link.getBytesPerSecond(), nanos());
        }
    }

    private void disconnect(String reason) {
        if (fetcher != null) {
            fetcher.close();
            fetcher = null;
            partitions.values().forEach(partition -> partition.interrupted(reason));
        }
    }

    /** Finds the partitions to copy after a change of the metadata, or while some are still opening. */
    private void review() {
        reviewedNanos = nanos();
        ClusterImage image = platform.images().current();
        if (image.index() == reviewedIndex && partitions.values().stream().noneMatch(PartitionCopy::isOver)) {
            return;
        }
        reviewedIndex = image.index();
        Optional<LinkRow> found = LinkRows.link(image, name);
        link = found.orElse(link);
        foreign = new ForeignSchemas(
                Stream.concat(link.getForeignSchemaIdsList().stream(), link.getUnconfirmedSchemaIdsList().stream())
                        .filter(new RegistryState(image.table(FeatureTable.SCHEMAS))::hasSchema)
                        .collect(Collectors.toSet()));
        Map<TopicPartition, PartitionCopy> led = new LinkedHashMap<>();
        if (found.isPresent() && !link.getPaused()) {
            ProgressRow progress = LinkRows.progress(image, name);
            LinkRows.copies(image, name).stream()
                    .filter(TopicCopy::isFollowing)
                    .forEach(copy -> addLed(copy, machineTopic(image, copy, progress), led));
        }
        if (fetcher != null) {
            var kept = led.values().stream().filter(partition -> partition.equals(partitions.get(partition.id())));
            fetcher.retain(kept.map(PartitionCopy::source).collect(Collectors.toSet()));
        }
        partitions = led;
    }

    private CopyMachine.Topic machineTopic(ClusterImage image, TopicCopy copy, ProgressRow progress) {
        var settings =
                platform.metadata().configs().settings(image, copy.topic().configs());
        long completeMs = LinkRows.completeUntilMs(progress, copy.name());
        boolean isIncomplete = completeMs == 0 && copy.row().getHadRecords();
        long untilMs = isIncomplete ? CopyMachine.NEVER : Math.max(copy.row().getSinceMs(), completeMs);
        return new CopyMachine.Topic(
                settings.compact(), copy.row().getWasCompacted(), settings.deleteRetentionMs(), untilMs);
    }

    private void addLed(TopicCopy copy, CopyMachine.Topic topic, Map<TopicPartition, PartitionCopy> led) {
        for (PartitionImage partition : copy.topic().partitions()) {
            TopicPartition id = new TopicPartition(copy.topic().id(), partition.partition());
            PartitionCopy known = partitions.get(id);
            if (partition.leader() != platform.nodeId()) {
                continue;
            } else if (known != null && !known.isOver()) {
                known.update(copy, topic);
                led.put(id, known);
                continue;
            }
            Optional<PartitionLeadership> leadership = context.broker()
                    .leadership(id)
                    .getNow(Optional.empty())
                    .filter(open -> CopyEpochs.isCopy(open.offsets().leaderEpoch()));
            if (leadership.isPresent()) {
                led.put(
                        id,
                        new PartitionCopy(
                                context,
                                copy,
                                topic,
                                id,
                                leadership.get(),
                                this::received,
                                step -> foreign.limit(step)));
            } else {
                reviewedIndex = -1;
            }
        }
    }

    private void publishReport() {
        LinkReport.Builder next = LinkReport.newBuilder();
        Map<String, List<SourcePartition>> problems = new TreeMap<>();
        Map<UUID, PartitionNumbers.Builder> compared = new HashMap<>();
        for (PartitionCopy partition : partitions.values()) {
            if (!partition.problem().isEmpty()) {
                problems.computeIfAbsent(partition.problem(), _ -> new ArrayList<>())
                        .add(partition.source());
            } else if (partition.isCompared()) {
                compared.computeIfAbsent(partition.id().topicId(), _ -> PartitionNumbers.newBuilder())
                        .addNumbers(partition.id().partition());
            }
        }
        if (!failure.isEmpty()) {
            next.addErrors(failure);
        }
        problems.entrySet().stream()
                .limit(Sentences.MAX_ITEMS)
                .forEach(one -> next.addErrors(GroupCalls.withFullStop(
                        "Cannot copy " + Sentences.list(one.getValue()) + ": " + one.getKey())));
        compared.forEach((topic, numbers) -> next.putCompared(topic.toString(), numbers.build()));
        report = next.build();
    }

    private long nanos() {
        return platform.clock().nanos();
    }

    /** The thread disconnects and ends after its current step. */
    @Override
    public void close() {
        closed = true;
        thread.wake();
    }
}
