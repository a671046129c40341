package io.jofka.cli.backup;

import io.jofka.api.batch.BatchAppender;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicSpec;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.ProblemException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Restores one topic. Call the methods in their order. Not thread-safe. */
final class TopicRestore {
    private static final String MAX_BYTES = "max.message.bytes";
    private static final String TIME_TYPE = "message.timestamp.type";
    private static final String TIERED = "remote.storage.enable";
    private static final String NO_UPLOADS = "remote.log.copy.disable";
    private static final String AFTER = "message.timestamp.after.max.ms";
    private static final String BEFORE = "message.timestamp.before.max.ms";

    /**
     * A value of {@link #AFTER} just below its maximum has no effect, and marks a topic whose restore is not finished. The
     * distance has a bit for each default that the new cluster shares, since the interim configurations hide them.
     */
    private static final long UNFINISHED = Long.MAX_VALUE - 1;

    /** Until all records are restored, none may be rejected, expire, be compacted or be stored with another timestamp. */
    private static final Map<String, String> INTERIM = Map.of(
            "cleanup.policy",
            "delete",
            "retention.ms",
            "-1",
            "retention.bytes",
            "-1",
            TIME_TYPE,
            "CreateTime",
            MAX_BYTES,
            Integer.toString(Integer.MAX_VALUE),
            AFTER,
            Long.toString(UNFINISHED),
            BEFORE,
            Long.toString(Long.MAX_VALUE));

    static final int BATCH_BYTES = 512 << 10;

    private final TopicAdmin topics;
    private final BatchClient client;
    private final SavedTopic saved;
    private final TopicSpec wanted;
    private final String name;
    private final @Nullable Topic existing;
    private final List<PartitionRestore> partitions = new ArrayList<>();
    /** The defaults of the old cluster that the topic gets as its own configurations. */
    private final Map<String, String> pinned;

    private int largestBatch;
    /** Whether the existing topic looks auto-created (no records or configurations), so the restore treats it as new. */
    private boolean isAdopted;

    /** Whether an empty topic has replaced the saved one, which may have had no records yet. */
    private boolean isCreatedAgain;

    private boolean lacksRecords;
    private boolean mayLackGap;

    /**
     * @param wanted the topic as it will be
     * @param existing the topic, if the cluster has it
     */
    TopicRestore(TopicAdmin topics, BatchClient client, SavedTopic saved, TopicSpec wanted, @Nullable Topic existing) {
        this.topics = topics;
        this.client = client;
        this.saved = saved;
        this.wanted = wanted;
        this.name = wanted.name();
        this.existing = existing;
        this.pinned = new HashMap<>(Objects.requireNonNullElse(saved.inherited(), Map.of()));
        pinned.keySet().removeAll(configs().keySet());
    }

    String name() {
        return name;
    }

    SavedTopic saved() {
        return saved;
    }

    int largestBatch() {
        return largestBatch;
    }

    private Map<String, @Nullable Object> configs() {
        Map<String, @Nullable Object> configs = wanted.configs();
        return configs == null ? Map.of() : configs;
    }

    /** Whether the topic is new, or comes from an interrupted restore. Other topics keep their configurations. */
    boolean isOwnedByRestore() {
        return existing == null || isAdopted || sharedDefaults(existing) >>> TopicBackup.RETENTION_CONFIGS.size() == 0;
    }

    /** Whether the restore creates the topic or adds records to it. */
    boolean isWritten() {
        return isOwnedByRestore() || lacksRecords || isCreatedAgain;
    }

    /** Whether an offset gap is appended. This includes existing topics that are empty or have an incomplete gap. */
    boolean getsGap() {
        return isWritten() || mayLackGap;
    }

    private static long sharedDefaults(Topic topic) {
        return UNFINISHED - limit(topic.configs(), AFTER);
    }

    /** Finds what would stop the restore. Changes nothing. */
    void check(BackupDirectory files, ActiveSchemas schemas, PreflightErrors errors)
            throws IOException, InterruptedException {
        for (int i = 0; i < saved.partitions().size(); i++) {
            partitions.add(new PartitionRestore(client, files, saved, name, i));
        }
        if (existing == null) {
            Map<String, @Nullable Object> all = new HashMap<>(configs());
            all.putAll(pinned);
            errors.check("Topic " + name, () -> topics.planCreate(spec(all)));
        } else if (existing.partitions() != partitions.size()) {
            errors.add("Topic " + name + " exists with " + existing.partitions() + " partitions; the backup has "
                    + partitions.size() + ". Delete it, or restore with --prefix.");
            return;
        } else if (!isContinuable()) {
            errors.add(
                    "Topic " + name
                            + " exists and has other records than the backup. Delete it, leave it out with --topic, or restore with --prefix.");
            return;
        }
        String savedId = files.details().topicIds().get(name);
        isCreatedAgain &= savedId != null && existing != null && !savedId.equals(String.valueOf(existing.id()));
        checkRights(errors);
        Map<String, String> limits = isOwnedByRestore() ? INTERIM : TopicBackup.effectiveConfigs(topics, name);
        if (!isOwnedByRestore() && lacksRecords) {
            checkCleanup(limits, errors);
        }
        Integer known = saved.largestBatch();
        largestBatch = known == null ? 0 : known;
        for (PartitionRestore partition :
                known == null || !isOwnedByRestore() ? partitions : List.<PartitionRestore>of()) {
            partition
                    .find(batch -> {
                        largestBatch = Math.max(largestBatch, batch.header().sizeBytes());
                        return isOwnedByRestore() ? Optional.empty() : rejection(limits, schemas, batch);
                    })
                    .ifPresent(reason -> errors.add(
                            "Topic " + name + " exists, and its " + reason + ". Change that, or delete the topic."));
        }
    }

    /** Reports an existing topic whose default cleanup settings would delete records that the saved settings kept. */
    private void checkCleanup(Map<String, String> effective, PreflightErrors errors) {
        Map<String, String> before = new HashMap<>(Objects.requireNonNullElse(saved.inherited(), Map.of()));
        before.putAll(saved.configs());
        before.keySet().removeAll(Objects.requireNonNull(existing).configs().keySet());
        String policy = effective.getOrDefault("cleanup.policy", "");
        before.forEach((key, value) -> {
            boolean deletesMore = switch (key) {
                case "cleanup.policy" ->
                    Stream.of("delete", "compact").anyMatch(way -> policy.contains(way) && !value.contains(way));
                // without a sign, -1 is the largest value
                case "retention.ms", "retention.bytes" ->
                    policy.contains("delete") && Long.compareUnsigned(limit(effective, key), limit(before, key)) < 0;
                default -> false;
            };
            if (deletesMore) {
                errors.add("Topic " + name + " exists, and its default " + key + "=" + effective.get(key)
                        + " would delete records that the saved " + key + "=" + value
                        + " kept. Set that configuration, or delete the topic.");
            }
        });
    }

    private boolean isContinuable() throws IOException, InterruptedException {
        boolean isCompacted = TopicBackup.effectiveConfigs(topics, name)
                .getOrDefault("cleanup.policy", "")
                .contains("compact");
        Map<Integer, Long> starts = client.offsets(name, "earliest");
        Map<Integer, Long> ends = client.offsets(name, "latest");
        mayLackGap = ends.values().stream().allMatch(end -> end == 0);
        isCreatedAgain = mayLackGap;
        isAdopted = mayLackGap
                && existing != null
                && existing.configs().isEmpty()
                && !configs().isEmpty()
                && mayConfigure();
        for (int i = 0; i < partitions.size(); i++) {
            mayLackGap |= ends.getOrDefault(i, 0L) > saved.partitions().get(i).endOffset();
            lacksRecords |= ends.getOrDefault(i, 0L) < saved.partitions().get(i).endOffset();
            if (!partitions.get(i).isContinuable(starts.getOrDefault(i, 0L), ends.getOrDefault(i, 0L), isCompacted)) {
                return false;
            }
        }
        return true;
    }

    private boolean mayConfigure() {
        try {
            topics.updateConfigs(name, Map.of());
            return true;
        } catch (ProblemException e) {
            return !e.is(Fault.FORBIDDEN) && !e.is(Fault.UNAUTHENTICATED);
        }
    }

    /** Lists the saved configurations that differ in an existing topic, which gets records but is not reconfigured. */
    Optional<String> differences() {
        Map<String, String> lacking = new TreeMap<>((isOwnedByRestore() || !lacksRecords) ? Map.of() : saved.configs());
        if (existing != null) {
            existing.configs().forEach(lacking::remove);
        }
        return lacking.entrySet().stream().map(Object::toString).reduce((a, b) -> a + ", " + b);
    }

    private void checkRights(PreflightErrors errors) {
        boolean hasGaps = partitions.stream().anyMatch(PartitionRestore::hasGaps);
        client.probe(BatchClient.appendRequest(name, 0, ByteBuffer.allocate(0), hasGaps))
                .ifPresent(rejection -> {
                    errors.addIfDenied(rejection);
                    if (rejection.is(Fault.INVALID_PARAMETER)) {
                        errors.add(
                                "The cluster runs a version that cannot keep the offsets of this backup. Upgrade it first.");
                    }
                });
        errors.checkPermission(() -> topics.configs(name));
        if (existing == null) {
            errors.checkPermission(() -> topics.updateConfigs(name, Map.of()));
        }
        if (partitions.stream().anyMatch(PartitionRestore::needsTruncation)) {
            errors.checkPermission(() -> topics.planTruncate(name, 0, 0));
        }
    }

    private Optional<String> rejection(Map<String, String> limits, ActiveSchemas schemas, BatchReader batch) {
        for (LogRecord record : batch) {
            for (String part : SchemaIds.PARTS) {
                Optional<String> reason = schemas.rejection(name, limits, record, part);
                if (reason.isPresent()) {
                    return Optional.of(mismatch(limits, "schema." + part) + ": " + reason.get());
                }
            }
        }
        return rejectedBy(limits, batch).map(key -> mismatch(limits, key));
    }

    private static String mismatch(Map<String, String> limits, String key) {
        return key + "=" + limits.get(key) + " does not fit the records of the backup";
    }

    /** Returns the configuration that rejects the batch, apart from those for schemas. */
    private static Optional<String> rejectedBy(Map<String, String> limits, BatchReader batch) {
        if (batch.header().sizeBytes() > limit(limits, MAX_BYTES)) {
            return Optional.of(MAX_BYTES);
        }
        long nowMs = System.currentTimeMillis();
        if ("LogAppendTime".equals(limits.get(TIME_TYPE))) {
            return Optional.of(TIME_TYPE);
        }
        for (LogRecord record : batch) {
            long aheadMs = record.timestampMs() >= 0 ? record.timestampMs() - nowMs : 0;
            if (record.key() == null
                    && limits.getOrDefault("cleanup.policy", "").contains("compact")) {
                return Optional.of("cleanup.policy");
            }
            if (aheadMs > limit(limits, AFTER) || -aheadMs > limit(limits, BEFORE)) {
                return Optional.of(aheadMs > 0 ? AFTER : BEFORE);
            }
        }
        return Optional.empty();
    }

    private static long limit(Map<String, String> limits, String key) {
        return limits.containsKey(key) ? Long.parseLong(limits.get(key)) : Long.MAX_VALUE;
    }

    void create() {
        if (!isOwnedByRestore()) {
            return;
        }
        List<String> keys = TopicBackup.RETENTION_CONFIGS;
        long shared = (existing == null || isAdopted) ? 0 : sharedDefaults(existing);
        if (existing == null || isAdopted) {
            Map<String, @Nullable Object> marked = new HashMap<>(configs());
            marked.put(AFTER, Long.toString(UNFINISHED));
            // the defaults of this cluster may break the rules of tiered topics
            marked.remove(TIERED);
            if (isAdopted) {
                topics.updateConfigs(name, marked);
            } else {
                topics.create(spec(marked));
            }
            Map<String, String> defaults = TopicBackup.effectiveConfigs(topics, name);
            for (int i = 0; i < keys.size(); i++) {
                shared |= Objects.equals(defaults.get(keys.get(i)), pinned.get(keys.get(i))) ? 1L << i : 0;
            }
        }
        BitSet.valueOf(new long[] {shared}).stream().mapToObj(keys::get).forEach(pinned::remove);
        Map<String, @Nullable Object> interim = new HashMap<>(interim());
        interim.put(AFTER, Long.toString(UNFINISHED - shared));
        topics.updateConfigs(name, interim);
    }

    private TopicSpec spec(Map<String, @Nullable Object> configs) {
        return new TopicSpec(name, wanted.partitions(), wanted.replicationFactor(), null, configs);
    }

    /** A typed topic may have records from before it was typed. Clusters of earlier versions do not know these settings. */
    private Map<String, String> interim() {
        Map<String, String> all = new HashMap<>(INTERIM);
        Stream.of("schema.key", "schema.value").filter(configs()::containsKey).forEach(key -> all.put(key, "off"));
        if (configs().get(TIERED) != null) {
            all.put(TIERED, String.valueOf(configs().get(TIERED)));
        }
        if (configs().containsKey(NO_UPLOADS)) {
            // without uploads, the local retention would have to equal the interim one
            all.put(NO_UPLOADS, "false");
        }
        return all;
    }

    void restoreRecords(long producer, long gap, LongConsumer copied) throws IOException {
        // later copies of a batch, as by compaction, must fit the final limit too
        int batchBytes = (int) Math.min(
                BATCH_BYTES,
                limit(isOwnedByRestore() ? saved.configs() : TopicBackup.effectiveConfigs(topics, name), MAX_BYTES));
        for (int i = 0; i < partitions.size(); i++) {
            PartitionRestore partition = partitions.get(i);
            int number = i;
            BatchAppender.Target target = (batch, hasGaps) -> client.append(name, number, batch, hasGaps);
            partition.run(
                    topics,
                    new BatchAppender(target, name + "-" + i, producer, batchBytes, partition.end()),
                    getsGap() ? gap : 0,
                    copied);
        }
    }

    /** Sets the final configurations, after which records may expire. Returns whether they include defaults of the old cluster. */
    boolean finish() {
        if (isOwnedByRestore()) {
            Map<String, @Nullable Object> changes = new HashMap<>();
            interim().keySet().forEach(key -> changes.put(key, configs().get(key)));
            changes.putAll(pinned);
            topics.updateConfigs(name, changes);
        }
        return isOwnedByRestore() && !pinned.isEmpty();
    }
}
