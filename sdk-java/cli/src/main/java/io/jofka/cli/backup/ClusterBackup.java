package io.jofka.cli.backup;

import io.jofka.api.batch.CutReader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupCut;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.CutPartition;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Topic;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Saves topics with their records and configurations, the committed offsets of groups, schemas, and users, ACLs and quotas. Use it once. */
public final class ClusterBackup {
    private static final int ATTEMPTS = 10;

    private final Admin admin;
    private final BatchClient batches;
    private final RegistryReader registry;
    private final ProgressListener progress;
    private final List<String> notes = new ArrayList<>();

    /** @param timeout how long to wait for a partition that cannot be read now */
    public ClusterBackup(Admin admin, Nodes nodes, Duration timeout, ProgressListener progress) {
        this.admin = admin;
        this.batches = new BatchClient(nodes, timeout);
        this.progress = progress;
        this.registry = new RegistryReader(nodes);
    }

    /** Writes the backup to a new or empty folder. Throws if it cannot be complete. */
    public BackupResult write(Path directory, TopicSelection selection, boolean withAccess) throws IOException {
        if (batches.probe(HttpRequest.get("/api/v1/backups/status"))
                .filter(rejection -> rejection.is(Fault.NOT_FOUND))
                .isPresent()) {
            throw new IOException("The cluster runs an earlier version. Back it up with the jofka of that version.");
        }
        checkVisibility(selection);
        Optional<SavedAccess> access = withAccess && selection.isAll() ? Optional.of(access()) : Optional.empty();
        List<Topic> listed = admin.topics().list();
        List<Topic> all = listed.stream().filter(topic -> !topic.internal()).toList();
        selection.check(all.stream().map(Topic::name).toList(), "The cluster");
        BackupDirectory files = BackupDirectory.create(directory);
        List<TopicBackup> topics = all.stream()
                .filter(topic -> selection.test(topic.name()))
                .map(topic -> new TopicBackup(admin, topic, files))
                .toList();
        for (TopicBackup topic : topics) {
            batches.awaitReadable(topic.topic().name());
        }
        BackupCut cut = copy(Stream.concat(topics.stream(), keys(listed, files)).toList());
        files.writeDetails(SavedDetails.of(cut));
        if (SavedDetails.of(cut).lacksKeys()) {
            notes.add("Idempotency keys are not saved, because this user may not read the topic " + BackupKeys.TOPIC
                    + ".");
        }
        List<Manifest.SavedQueue> queues = QueueRestore.save(admin, cut.queues(), notes);
        boolean hasOpenRecords = queues.stream().anyMatch(queue -> queue.open() != null);
        List<Manifest.SavedTopic> copied =
                topics.stream().map(TopicBackup::saved).toList();
        // last, so that it has the schema of every saved record
        boolean hasSchemas = saveSchemas(files, selection, copied);
        if (hasOpenRecords && !hasSchemas) {
            files.writeSchemas(SavedRegistry.EMPTY);
        }
        if (access.isPresent()) {
            files.writeAccess(access.get());
            access.filter(saved -> !saved.isEmpty()).ifPresent(saved -> notes.add("Saved " + saved.summary() + "."));
        }
        Manifest manifest = new Manifest(
                        hasOpenRecords
                                ? BackupDirectory.FORMAT
                                : hasSchemas ? BackupDirectory.WITH_SCHEMAS : BackupDirectory.WITHOUT_SCHEMAS,
                        cut.createdAt().truncatedTo(ChronoUnit.SECONDS).toString(),
                        copied,
                        groups(cut),
                        queues)
                .select(selection);
        files.finish(manifest);
        return new BackupResult(manifest, notes, false);
    }

    private Stream<TopicBackup> keys(List<Topic> listed, BackupDirectory files) {
        return listed.stream()
                .filter(topic -> topic.name().equals(BackupKeys.TOPIC))
                .flatMap(topic -> {
                    try {
                        admin.backups().cut(List.of(topic.name()));
                        return Stream.of(new TopicBackup(admin, topic, files));
                    } catch (ProblemException e) {
                        if (!e.is(Fault.FORBIDDEN) && !e.is(Fault.UNAUTHENTICATED)) {
                            throw e;
                        }
                        return Stream.empty();
                    }
                });
    }

    /** Returns whether there are schemas or schema settings. */
    private boolean saveSchemas(BackupDirectory files, TopicSelection selection, List<Manifest.SavedTopic> topics)
            throws IOException {
        boolean hasSettings = topics.stream()
                .flatMap(topic -> topic.configs().keySet().stream())
                .anyMatch(name -> name.startsWith("schema."));
        Optional<SavedRegistry> found = registry.readCluster(selection.isAll());
        if (found.isEmpty() && (hasSettings || knowsSchemas(topics))) {
            String hidden =
                    "Schemas are not saved: the registry cannot be reached at this address. Use the address of a node, not that of a gateway.";
            if (hasSettings) {
                throw new IOException(hidden);
            }
            notes.add(hidden);
        }
        SavedRegistry saved = found.orElse(SavedRegistry.EMPTY);
        if (!selection.isAll()) {
            files.finishLogs();
            saved = SchemaSelection.of(saved, topics, "", files);
        }
        if (saved.isEmpty() && !hasSettings) {
            return false;
        }
        files.writeSchemas(saved);
        notes.add("Saved " + SavedRegistry.summary(saved.versions()) + ".");
        return true;
    }

    private boolean knowsSchemas(List<Manifest.SavedTopic> topics) {
        return !topics.isEmpty()
                && batches.probe(HttpRequest.get(
                                "/api/v1/topics/" + topics.getFirst().name() + "/schemas"))
                        .isEmpty();
    }

    private void checkVisibility(TopicSelection selection) throws IOException {
        for (String list : selection.isAll() ? List.of("topics", "groups", "queues") : List.of("groups")) {
            ProblemException rejection = batches.probe(HttpRequest.get("/api/v1/" + list + "?limit=1&complete=true"))
                    .orElse(null);
            if (rejection == null) {
                continue;
            }
            if (selection.isAll()) {
                throw new IOException(
                        "The backup may lack " + list + ": "
                                + rejection.problem().detail()
                                + " Use a user with the right to all of them, or select topics with --topic.",
                        rejection);
            }
            notes.add("Only the offsets of groups that this user may describe are saved.");
        }
    }

    private SavedAccess access() throws IOException {
        try {
            return SavedAccess.of(admin);
        } catch (ProblemException e) {
            throw new IOException(
                    "Users, ACLs and quotas cannot be saved: " + e.problem().detail()
                            + " To save the rest, add --no-access.",
                    e);
        }
    }

    private static List<SavedGroup> groups(BackupCut cut) {
        Map<String, List<FetchPosition>> offsets = new TreeMap<>();
        cut.groups()
                .forEach(one -> offsets.computeIfAbsent(one.name(), first -> new ArrayList<>())
                        .add(new FetchPosition(one.topic(), one.partition(), one.offset())));
        return offsets.entrySet().stream()
                .map(group -> new SavedGroup(group.getKey(), group.getValue()))
                .toList();
    }

    /** Copies up to a consistent set of end offsets (a cut). If records are deleted before they are read, continues to a newer cut. */
    private BackupCut copy(List<TopicBackup> topics) throws IOException {
        Map<String, TopicBackup> byName = new TreeMap<>();
        topics.forEach(topic -> byName.put(topic.topic().name(), topic));
        List<String> compacted = topics.stream()
                .filter(TopicBackup::isCompacted)
                .map(topic -> topic.topic().name())
                .toList();
        Set<String> overtaken = new TreeSet<>();
        try (CompactionPin pin = new CompactionPin(admin.backups(), compacted)) {
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                BackupCut cut = admin.backups().cut(List.copyOf(byName.keySet()));
                overtaken.clear();
                long records = 0;
                for (CutPartition one : cut.partitions()) {
                    PartitionBackup partition =
                            Objects.requireNonNull(byName.get(one.topic())).partition(one.partition());
                    long earlier = records;
                    CutReader.Source source = (offset, committed) -> {
                        progress.copied(one.topic(), earlier + partition.saved().records());
                        CutReader.Page page = batches.page(one.topic(), one.partition(), offset, committed);
                        pin.renew();
                        return page;
                    };
                    if (!partition.copy(one, source)) {
                        overtaken.add(one.topic());
                    }
                    records += partition.saved().records();
                }
                if (overtaken.isEmpty()) {
                    return cut;
                }
            }
        }
        throw new IOException("The records of " + overtaken
                + " are deleted faster than they can be saved. Raise their retention, or leave them out with --topic.");
    }
}
