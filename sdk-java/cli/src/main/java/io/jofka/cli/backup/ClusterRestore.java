package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Quota;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicSpec;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.cli.backup.Manifest.SavedTopic;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup into any cluster. Continues if some of it is there already. Use it once; {@link #hasChanged} says
 * whether a failed restore has changed anything.
 */
public final class ClusterRestore {
    private final Admin admin;
    private final Nodes nodes;
    private final BatchClient batches;
    private final List<String> notes = new ArrayList<>();
    private boolean changed;
    private long records;
    private long gap;

    /** @param timeout how long to wait for a partition that cannot be read now */
    public ClusterRestore(Admin admin, Nodes nodes, Duration timeout) {
        this.admin = admin;
        this.nodes = nodes;
        this.batches = new BatchClient(nodes, timeout);
    }

    /** The number of offsets that the restore leaves unused. */
    public long gap() {
        return gap;
    }

    public boolean hasChanged() {
        return changed;
    }

    /**
     * Checks everything first, then restores schemas, topics, records, offsets and access.
     *
     * @param progress gets the number of records to restore
     */
    public BackupResult restore(BackupDirectory files, RestoreOptions options, LongFunction<ProgressListener> progress)
            throws IOException, InterruptedException {
        Manifest all = files.manifest();
        options.topics().check(all.topics().stream().map(SavedTopic::name).toList(), "The backup");
        Manifest backup = all.select(options.topics());
        List<SavedGroup> wanted = options.withGroups() ? backup.groups() : List.of();
        List<SavedGroup> possible = wanted.stream()
                .filter(group -> isRestorable(options.prefix() + group.name()))
                .toList();
        PreflightErrors errors = new PreflightErrors();
        Optional<RegistryImport> schemas = checkSchemas(files, backup, options, errors);
        ActiveSchemas active = new ActiveSchemas(
                new RegistryReader(nodes), schemas.map(RegistryImport::versions).orElse(List.of()));
        List<TopicRestore> topics = checkTopics(files, backup, options, active, errors);
        Set<String> written = topics.stream()
                .filter(TopicRestore::isWritten)
                .map(TopicRestore::name)
                .collect(Collectors.toSet());
        List<GroupRestore> groups = possible.stream()
                .map(group -> GroupRestore.check(admin, group, options.prefix(), written, errors))
                .toList();
        List<QueueRestore> queues =
                options.withGroups() ? checkQueues(backup, options.prefix(), topics, written, errors) : List.of();
        Optional<SavedAccess> access = checkAccess(files, options, errors);
        if (isInRecoveryMode()) {
            errors.add("The cluster is in recovery mode, in which new topics skip offsets. Finish the recovery first.");
        }
        DetailsRestore details = DetailsRestore.check(admin.backups(), files, options, errors, notes);
        errors.throwIfAny();
        gap = topics.stream().anyMatch(TopicRestore::getsGap) ? details.gap() : 0;
        changed = !options.isDryRun();
        if (schemas.isPresent()) {
            restoreSchemas(schemas.get(), options.isDryRun());
        }
        if (!options.isDryRun()) {
            create(topics, details);
            copy(topics, progress.apply(backup.records()));
            groups.forEach(group -> group.run(details.saved().details().offsets(), options.prefix()));
            details.restoreSettings(possible, notes);
            finish(topics, queues, details);
            access.ifPresent(missing -> missing.restore(admin));
        }
        if (backup.format() == 1) {
            notes.add(
                    "The backup is from an earlier version, which did not save the cluster's defaults, such as retention: those of this cluster apply.");
        }
        return new BackupResult(
                new Manifest(backup.format(), backup.createdAt(), backup.topics(), possible),
                notes,
                possible.size() < wanted.size());
    }

    private List<QueueRestore> checkQueues(
            Manifest backup, String prefix, List<TopicRestore> topics, Set<String> written, PreflightErrors errors) {
        List<QueueRestore> saved = Stream.ofNullable(backup.queues())
                .flatMap(List::stream)
                .map(queue -> QueueRestore.check(admin, queue, prefix, written, errors))
                .toList();
        Stream<QueueRestore> unsaved =
                UnsavedQueues.states(
                                admin,
                                topics,
                                saved.stream().map(QueueRestore::queue).toList(),
                                notes)
                        .stream()
                        .map(queue -> QueueRestore.check(admin, queue, "", written, errors));
        // the saved ones come last, since they may add topics to the same queues
        return Stream.concat(unsaved, saved.stream()).toList();
    }

    private static List<SavedTopic> written(List<TopicRestore> topics) {
        return topics.stream()
                .filter(TopicRestore::getsGap)
                .map(TopicRestore::saved)
                .toList();
    }

    /** Restores idempotency keys before the records, because an existing topic would otherwise accept duplicates meanwhile. */
    private void create(List<TopicRestore> topics, DetailsRestore details) throws IOException {
        OptionalLong restore = details.begin(notes);
        topics.forEach(TopicRestore::create);
        if (restore.isPresent() && !written(topics).isEmpty()) {
            details.restoreKeys(restore.getAsLong(), written(topics));
        }
    }

    /** Applies the final topic configurations late, because the interim ones let a repeated restore recognize its topics. */
    private void finish(List<TopicRestore> topics, List<QueueRestore> queues, DetailsRestore details)
            throws IOException {
        details.restoreGaps(written(topics));
        String savedAt = details.files().manifest().createdAt();
        Map<QueueRestore, Set<String>> continued = new LinkedHashMap<>();
        queues.forEach(queue -> continued.put(queue, queue.restoreOffsets(savedAt, notes)));
        long pinned = topics.stream().filter(TopicRestore::finish).count();
        if (pinned > 0) {
            notes.add("The defaults of this cluster, such as retention, differ from those of the backup. " + pinned
                    + (pinned == 1 ? " topic keeps its" : " topics keep their") + " old values.");
        }
        continued.forEach((queue, schedules) -> queue.finish(schedules, notes));
    }

    private Optional<RegistryImport> checkSchemas(
            BackupDirectory files, Manifest backup, RestoreOptions options, PreflightErrors errors) throws IOException {
        SavedRegistry saved = options.withSchemas() ? files.schemas() : SavedRegistry.EMPTY;
        if (!options.topics().isAll() || !options.prefix().isEmpty()) {
            saved = SchemaSelection.of(saved, backup.topics(), options.prefix(), files);
        }
        if (saved.isEmpty()) {
            return Optional.empty();
        }
        RegistryImport schemas = new RegistryImport(nodes, saved, false);
        errors.check("Schemas", () -> schemas.check().forEach(errors::add));
        return Optional.of(schemas);
    }

    private void restoreSchemas(RegistryImport schemas, boolean isDryRun) throws IOException {
        if (!isDryRun) {
            schemas.run(subject -> {});
        }
        notes.add((isDryRun ? "Would add " : "Added ") + schemas.summary() + ".");
        notes.addAll(schemas.notes());
    }

    private boolean isRestorable(String group) {
        if (group.length() > GroupRestore.MAX_NAME) {
            notes.add("Not restored: the offsets of group " + group + ", whose name has more than "
                    + GroupRestore.MAX_NAME + " characters.");
        }
        return group.length() <= GroupRestore.MAX_NAME;
    }

    private List<TopicRestore> checkTopics(
            BackupDirectory files,
            Manifest backup,
            RestoreOptions options,
            ActiveSchemas schemas,
            PreflightErrors errors)
            throws IOException, InterruptedException {
        Map<String, Topic> existing = admin.topics().list(options.prefix()).stream()
                .collect(Collectors.toMap(Topic::name, Function.identity()));
        int brokers = brokers();
        List<TopicRestore> topics = new ArrayList<>();
        for (SavedTopic saved : backup.topics()) {
            TopicSpec wanted = targetSpec(saved, options, brokers);
            TopicRestore topic = new TopicRestore(admin.topics(), batches, saved, wanted, existing.get(wanted.name()));
            topic.check(files, schemas, errors);
            if (!topic.isOwnedByRestore() && !options.configs().isEmpty()) {
                notes.add("Topic " + topic.name() + " exists and keeps its configurations, whatever --config says.");
            }
            topic.differences()
                    .ifPresent(saves -> notes.add("Topic " + topic.name()
                            + " exists and keeps its configurations. The backup has " + saves + "."));
            topics.add(topic);
        }
        topics.stream()
                .max(Comparator.comparingInt(TopicRestore::largestBatch))
                .ifPresent(topic -> checkBodyLimit(topic, errors));
        return topics;
    }

    /** Sends an invalid body of the largest size. */
    private void checkBodyLimit(TopicRestore topic, PreflightErrors errors) {
        int bytes = Math.max(topic.largestBatch(), TopicRestore.BATCH_BYTES);
        batches.probe(HttpRequest.of("POST", "/api/v1/transactions")
                        .body("application/json", ByteBuffer.allocate(bytes)))
                .filter(rejection -> rejection.is(Fault.BODY_TOO_LARGE))
                .ifPresent(rejection -> errors.add("Topic " + topic.name() + " needs requests of " + bytes
                        + " bytes. Raise jofka.rest.max-body on the nodes."));
    }

    private Optional<SavedAccess> checkAccess(BackupDirectory files, RestoreOptions options, PreflightErrors errors)
            throws IOException {
        Optional<SavedAccess> saved = files.access();
        if (!options.withAccess()) {
            saved.filter(access -> !access.isEmpty()
                            && options.topics().isAll()
                            && options.prefix().isEmpty())
                    .ifPresent(access ->
                            notes.add("The backup also has " + access.summary() + ". To restore them, add --access."));
            return Optional.empty();
        }
        if (saved.isEmpty()) {
            errors.add("The backup has no users, ACLs and quotas. Leave out --access.");
            return saved;
        }
        try {
            SavedAccess missing = saved.get().missingIn(admin);
            missing.users()
                    .forEach(user -> errors.checkPermission(() -> admin.users().credentials(user.name())));
            if (!missing.acls().isEmpty()) {
                errors.checkPermission(() -> admin.acls().create(List.of()));
            }
            if (!missing.quotas().isEmpty()) {
                errors.checkPermission(() -> admin.quotas().alter(new Quota(null, null, null, Map.of())));
            }
            notes.add((options.isDryRun() ? "Would add " : "Added ") + missing.summary() + ".");
            return Optional.of(missing);
        } catch (ProblemException e) {
            errors.add(e.problem().detail());
            return Optional.empty();
        }
    }

    private void copy(List<TopicRestore> topics, ProgressListener progress) throws IOException {

        long producer = batches.producer();
        for (TopicRestore topic : topics) {
            try {
                topic.restoreRecords(producer, gap, count -> {
                    records += count;
                    progress.copied(topic.name(), records);
                });
            } catch (ProblemException e) {
                throw new IOException(
                        "Topic " + topic.name() + ": " + e.problem().detail(), e);
            }
        }
    }

    /** Returns false if the user lacks permission to check. In recovery mode, the first batch then fails with a wrong offset. */
    private boolean isInRecoveryMode() {
        try {
            return admin.nodes().commonConfigs().stream()
                    .anyMatch(config -> config.name().equals("recovery.mode") && Boolean.parseBoolean(config.value()));
        } catch (ProblemException e) {
            if (e.problem().status() >= 500) {
                throw e;
            }
            return false;
        }
    }

    private int brokers() {
        return (int) admin.nodes().list().items().stream()
                .filter(node -> node.roles().contains("broker"))
                .count();
    }

    private static TopicSpec targetSpec(SavedTopic saved, RestoreOptions options, int brokers) {
        Integer replicas = options.replicas();
        Map<String, @Nullable Object> configs = new HashMap<>(saved.configs());
        configs.putAll(options.configs());
        return new TopicSpec(
                options.prefix() + saved.name(),
                saved.partitions().size(),
                replicas == null ? Math.min(saved.replicationFactor(), brokers) : replicas,
                null,
                configs);
    }
}
