package io.jofka.node.backup.save;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.records.read.AbortedFilter;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.server.Platform;
import io.jofka.node.storage.LogSlice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Access to this cluster's metadata, groups and queues for backups and restores. Blocks, and throws problems.
 *
 * @param maxThreads of one step; with 1, all work runs on the calling thread
 */
public record BackupContext(
        Platform platform, ConsumerGroups groups, QueueStates queues, IdempotencyKeys keys, int maxThreads) {
    public static final int TIMEOUT_MS = 30_000;
    /** By the folder of a restored partition, until its objects are copied: the URL and the folders of their source. */
    public static final String SOURCES = "tier.sources";

    /** The configurations that decide which records a topic takes, and where it keeps them for how long. */
    public static final List<ConfigKey> KEPT_DEFAULTS = Stream.of(
                    "cleanup.policy",
                    "retention.ms",
                    "retention.bytes",
                    "local.retention.ms",
                    "local.retention.bytes",
                    "delete.retention.ms",
                    "min.compaction.lag.ms",
                    "max.message.bytes",
                    "message.timestamp.type")
            .map(name -> TopicConfigKeys.table().key(name).orElseThrow())
            .toList();

    /** Prefix of the rows of {@link TierTables#RESTORE}, by the id of a restored topic, with the key of its backup and its name there. */
    public static final String ORIGIN = "topic/";

    /** For small reads from a store. */
    public static final int STORE_THREADS = 32;

    private static final int PAUSE_MS = 200;
    private static final int OFFSETS_AT_ONCE = 200;

    /** See {@link io.jofka.node.records.idempotency.IdempotencyService#restore}. */
    @FunctionalInterface
    public interface IdempotencyKeys {
        void restore(List<LogRecord> saved, long settledOffset, long restore);
    }

    /** Where a restored topic comes from: the key of a backup, and its name there. */
    public record Origin(String backup, String savedName, String name) {}

    public static Optional<Origin> origin(ClusterImage image, TopicImage topic) {
        return rowText(image, TierTables.RESTORE, ORIGIN + topic.id())
                .map(row -> row.split(" ", 2))
                .map(parts -> new Origin(parts[0], parts[1], topic.name()));
    }

    public static boolean isBeingRestored(ClusterImage image, UUID topic) {
        return image.table(TierTables.RESTORING).rows().containsKey(topic.toString());
    }

    public static Stream<Origin> unfinishedRestores(ClusterImage image) {
        return image.table(TierTables.RESTORING).rows().keySet().stream()
                .flatMap(id -> image.topic(UUID.fromString(id)).stream())
                .flatMap(topic -> origin(image, topic).stream());
    }

    /** The batches of a fetch, in a buffer of their own. Closes its slice. */
    public static CutReader.Page page(FetchOutcome.Data data, boolean committed) {
        try (LogSlice slice = data.slice()) {
            AbortedFilter aborted = new AbortedFilter(data.aborted());
            List<BatchReader> batches = new ArrayList<>();
            for (BatchReader batch : BatchSequence.of(
                    ByteBuffer.allocate(slice.sizeBytes()).put(slice.toBuffer()).flip(), InflationLimits.ANY_SIZE)) {
                if (!committed || !aborted.excludes(batch)) {
                    batches.add(batch);
                }
            }
            return new CutReader.Page(batches, slice.nextOffset(), false);
        }
    }

    /** Reads from an offset below the high watermark. */
    public CutReader.Page read(TopicPartition id, long offset, int maxBytes, boolean committed) {
        var request = new FetchService.FetchRequest(
                List.of(new FetchService.FetchPosition(id, offset, maxBytes)),
                0,
                maxBytes,
                0,
                committed ? FetchService.Isolation.READ_COMMITTED : FetchService.Isolation.READ_UNCOMMITTED);
        FetchOutcome outcome =
                platform.partitions().fetch().fetchLoaded(request).getFirst();
        if (outcome instanceof FetchOutcome.Rejected rejected) {
            throw new ProblemException(rejected.fault(), rejected.detail());
        }
        return page((FetchOutcome.Data) outcome, committed);
    }

    /** Returns a metadata image with everything that was committed before the call. */
    public MetadataImage latestImage() {
        if (platform.images().catchUp(TIMEOUT_MS)) {
            return (MetadataImage) currentImage();
        }
        throw new ProblemException(Fault.NOT_CONTROLLER, "No controller answers.");
    }

    public ClusterImage currentImage() {
        return platform.images().current();
    }

    public long wallMs() {
        return platform.clock().wallMs();
    }

    public AccessPolicy policy() {
        return platform.security().control().authorizer().policy();
    }

    /** The values on this node for topics that do not set them. */
    public Map<String, String> topicDefaults(ClusterImage image) {
        return KEPT_DEFAULTS.stream()
                .collect(Collectors.toMap(
                        ConfigKey::name, key -> platform.metadata().configs().topicValue(image, Map.of(), key)));
    }

    public TopicSettings settings(TopicImage topic) {
        return platform.metadata().configs().settings(currentImage(), topic.configs());
    }

    /** Changes rows that depend on the metadata; an empty value removes its row. */
    public void updateTable(String table, Function<ClusterImage, Map<String, Optional<ByteString>>> rows) {
        var _ = withRetries(TIMEOUT_MS, () -> {
            ClusterImage image = latestImage();
            Outcome<Long> outcome = platform.metadata()
                    .tables()
                    .change(table, image.table(table).revision(), rows.apply(image), TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst();
            if (outcome instanceof Outcome.Rejected<Long> rejected && rejected.fault() == Fault.PRECONDITION_FAILED) {
                throw new ProblemException(Fault.OVERLOADED, rejected.detail());
            }
            return valueOrThrow(outcome);
        });
    }

    /** Repeats a call after transient problems. */
    public <T> T withRetries(long timeoutMs, Supplier<T> call) {
        long endNanos = platform.clock().nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (true) {
            try {
                return call.get();
            } catch (ProblemException e) {
                Fault fault = e.problem().fault();
                if (!(fault.retriable() || fault == Fault.OUTCOME_UNKNOWN)
                        || platform.clock().nanos() - endNanos > 0
                        || !pause()) {
                    throw e;
                }
            }
        }
    }

    /** Waits a moment, or for newer metadata. Returns false if it was interrupted. */
    boolean pause() {
        try {
            var _ = platform.images().await(currentImage().index() + 1, PAUSE_MS);
            return true;
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public <T, R> List<R> inParallel(int threads, Collection<T> items, Function<T, R> work) {
        return maxThreads == 1
                ? items.stream().map(work).toList()
                : mapConcurrently(Math.min(threads, maxThreads), items, work);
    }

    /** Maps on several threads. After a failure it starts nothing more, and interrupts none, which would close the files of logs. */
    public static <T, R> List<R> mapConcurrently(int threads, Collection<T> items, Function<T, R> work) {
        AtomicReference<RuntimeException> failure = new AtomicReference<>();
        List<R> results = items.stream()
                .gather(Gatherers.<T, Optional<R>>mapConcurrent(threads, item -> {
                    try {
                        return failure.get() == null ? Optional.of(work.apply(item)) : Optional.empty();
                    } catch (RuntimeException e) {
                        failure.compareAndSet(null, e);
                        return Optional.empty();
                    }
                }))
                .flatMap(Optional::stream)
                .toList();
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
        return results;
    }

    public static Optional<String> rowText(ClusterImage image, String table, String key) {
        return Optional.ofNullable(image.table(table).rows().get(key)).map(ByteString::toStringUtf8);
    }

    public static Optional<ByteString> rowValue(String text) {
        return Optional.of(ByteString.copyFromUtf8(text));
    }

    public static List<TopicImage> topics(ClusterImage image) {
        return image.topics().stream().filter(topic -> !topic.internal()).toList();
    }

    /** @param suggestions the members of the request that may solve it */
    public static ProblemException rejection(String detail, String... suggestions) {
        return new ProblemException(Fault.PRECONDITION_FAILED, detail).suggest(suggestions);
    }

    /** Sets the offsets of a group that has no members. */
    public void commit(String group, List<GroupRequest.NewOffset> offsets) {
        offsets.stream().gather(Gatherers.windowFixed(OFFSETS_AT_ONCE)).forEach(some -> {
            var request = new GroupRequest.CommitOffsets(group, "", -1, Optional.empty(), some, false);
            Optional<Fault> fault = switch (groups.ask(request, TIMEOUT_MS).join()) {
                case Outcome.Ok<GroupResponse.Committed>(var done) ->
                    done.results().stream().flatMap(Optional::stream).findFirst();
                case Outcome.Rejected<GroupResponse.Committed> rejected -> Optional.of(rejected.fault());
            };
            if (fault.isPresent()) {
                throw rejection(
                        "Group " + group + " rejects its offsets with " + fault.get() + "; it must have no members.");
            }
        });
    }

    /** The records after which no node assigns a producer id that a lost cluster may have used. */
    public List<MetadataRecord> producerIdReservation(long savedNextId) {
        long next = latestImage().nextProducerId();
        long safe = savedNextId + RecoveryMargins.PRODUCER_IDS;
        return next >= safe ? List.of() : List.of(new MetadataRecord.ProducerIdBlock(-1, next, safe));
    }
}
