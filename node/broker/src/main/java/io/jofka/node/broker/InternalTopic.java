package io.jofka.node.broker;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A topic in which nodes store state of their own: created on first use, with up to three replicas. Thread-safe. */
public final class InternalTopic {
    public static final int MAX_REPLICAS = 3;
    /**
     * Maximum wait for expected nodes that have not registered yet: the balancer adds replicas only later.
     */
    private static final long REGISTRATION_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int POLL_MS = 100;

    private final String name;
    private final int partitions;
    private final Map<String, String> configs;
    private final MetadataImages images;
    private final TopicAdmin admin;
    private final Clock clock;
    private final int expectedNodes;
    private volatile long servedIndex = -1;

    /**
     * @param configs without {@code min.insync.replicas}, which is set here: with three replicas two have each record,
     *     so that either of them can lead
     * @param expectedNodes number of brokers according to the settings; they may not have registered yet
     */
    public InternalTopic(
            String name,
            int partitions,
            Map<String, String> configs,
            MetadataImages images,
            TopicAdmin admin,
            Clock clock,
            int expectedNodes) {
        this.name = name;
        this.partitions = partitions;
        this.configs = configs;
        this.images = images;
        this.admin = admin;
        this.clock = clock;
        this.expectedNodes = expectedNodes;
    }

    /** Never blocks; empty if the topic does not exist yet. */
    public Optional<TopicImage> current() {
        return images.current().topic(name);
    }

    /** Returns the topic, and creates it if necessary; empty if that failed. Blocks. */
    public Optional<TopicImage> getOrCreate(int timeoutMs) throws InterruptedException {
        Optional<TopicImage> found = current();
        if (found.isEmpty()) {
            return create(timeoutMs);
        }
        // If another caller has just created it, the image has it before this node's broker does.
        long createdIndex = found.get().createdIndex();
        if (createdIndex > servedIndex) {
            if (!images.await(createdIndex, timeoutMs)) {
                return Optional.empty();
            }
            servedIndex = createdIndex;
        }
        return found;
    }

    /**
     * Whether the controller confirms that the topic does not exist; this node's image may be behind. False if the
     * controller does not answer. Does not create the topic. Blocks.
     */
    public boolean isConfirmedAbsent(int timeoutMs) throws InterruptedException {
        if (current().isPresent()) {
            return false;
        }
        // validates a deletion: the result of validating a creation would depend on the nodes that are online
        TopicKey ref = new TopicKey(Optional.of(name), Optional.empty(), Optional.empty());
        return awaitOutcome(admin.deleteTopics(List.of(ref), true, timeoutMs), timeoutMs)
                .filter(outcome -> outcome instanceof Outcome.Rejected<RemovedTopic> rejected
                        && rejected.fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION)
                .isPresent();
    }

    private Optional<TopicImage> create(int timeoutMs) throws InterruptedException {
        int replicas = awaitReplicationFactor(timeoutMs);
        Map<String, String> all = new HashMap<>(configs);
        all.put("min.insync.replicas", replicas == MAX_REPLICAS ? "2" : "1");
        TopicSpec spec = new TopicSpec(name, partitions, replicas, Map.of(), all);
        return awaitOutcome(admin.createTopics(List.of(spec), false, timeoutMs), timeoutMs)
                .flatMap(_ -> current());
    }

    /** Empty if no answer arrives in time. Otherwise waits until this node's image includes the change. */
    private <T> Optional<Outcome<T>> awaitOutcome(CompletableFuture<AdminResult<T>> asked, int timeoutMs)
            throws InterruptedException {
        try {
            AdminResult<T> response = asked.get(timeoutMs, TimeUnit.MILLISECONDS);
            images.await(response.index(), timeoutMs);
            return Optional.of(response.outcomes().getFirst());
        } catch (TimeoutException late) {
            return Optional.empty();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a topic request ended without an outcome", bug.getCause());
        }
    }

    /** Up to three replicas, if there are enough nodes; -1, the cluster's default, if there is none. */
    private int awaitReplicationFactor(int timeoutMs) throws InterruptedException {
        long sinceNanos = clock.nanos();
        long timeoutNanos = Math.min(REGISTRATION_WAIT_NANOS, TimeUnit.MILLISECONDS.toNanos(timeoutMs) / 2);
        while (true) {
            ClusterImage image = images.current();
            long known = image.nodes().stream().filter(NodeImage::takesReplicas).count();
            long usable = image.nodes().stream().filter(NodeImage::isUsable).count();
            long wanted = Math.min(MAX_REPLICAS, Math.max(known, expectedNodes));
            if ((known >= wanted && usable > 0) || clock.nanos() - sinceNanos > timeoutNanos) {
                return known == 0 ? -1 : (int) Math.min(MAX_REPLICAS, known);
            }
            images.await(image.index() + 1, POLL_MS);
        }
    }
}
