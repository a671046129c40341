package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Group;
import io.jofka.api.model.Topic;
import io.jofka.cli.backup.Manifest.SavedGroup;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Saves topics with their records and configurations, the committed offsets of groups, schemas, and users, ACLs and quotas. Use it once. */
public final class ClusterBackup {
    private static final int ATTEMPTS = 10;

    private final Admin admin;
    private final BatchClient batches;
    private final RegistryReader registry;
    private final ProgressListener progress;
    private final List<String> notes = new ArrayList<>();
    private long records;

    /** @param timeout how long to wait for a partition that cannot be read now */
    public ClusterBackup(Admin admin, Nodes nodes, Duration timeout, ProgressListener progress) {
        this.admin = admin;
        this.batches = new BatchClient(nodes, timeout);
        this.progress = progress;
        this.registry = new RegistryReader(nodes);
    }

    /** Writes the backup to a new or empty folder. Throws if it cannot be complete. */
    public BackupResult write(Path folder, TopicSelection selection, boolean withAccess)
            throws IOException, InterruptedException {
        checkVisibility(selection);
        Optional<SavedAccess> access = withAccess && selection.isAll() ? Optional.of(access()) : Optional.empty();
        // first, so that every record that a group has processed is in the backup
        List<SavedGroup> groups = groups();
        List<Manifest.SavedQueue> queues = QueueRestore.save(admin, selection, notes);
        List<Topic> all = admin.topics().list().stream()
                .filter(topic -> !topic.internal())
                .toList();
        selection.check(all.stream().map(Topic::name).toList(), "The cluster");
        BackupFolder files = BackupFolder.create(folder);
        List<TopicBackup> topics = all.stream()
                .filter(topic -> selection.test(topic.name()))
                .map(topic -> new TopicBackup(admin, batches, topic, files))
                .toList();
        copy(topics);
        List<Manifest.SavedTopic> copied =
                topics.stream().map(TopicBackup::saved).toList();
        // last, so that it has the schema of every saved record
        boolean hasSchemas = saveSchemas(files, selection, copied);
        if (access.isPresent()) {
            files.writeAccess(access.get());
            access.filter(saved -> !saved.isEmpty()).ifPresent(saved -> notes.add("Saved " + saved.summary() + "."));
        }
        Manifest manifest = new Manifest(
                        hasSchemas ? BackupFolder.FORMAT : BackupFolder.WITHOUT_SCHEMAS,
                        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                        copied,
                        groups,
                        queues)
                .select(selection);
        files.finish(manifest);
        return new BackupResult(manifest, notes, false);
    }

    /** Returns whether there are schemas or schema settings. */
    private boolean saveSchemas(BackupFolder files, TopicSelection selection, List<Manifest.SavedTopic> topics)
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
            ProblemException refusal = batches.probe(HttpRequest.get("/api/v1/" + list + "?limit=1&complete=true"))
                    .orElse(null);
            if (refusal == null
                    || (list.equals("queues") && refusal.is(Fault.NOT_FOUND))
                    || (refusal.is(Fault.INVALID_PARAMETER)
                            && selection.isAll()
                            && admin.acls().list().isEmpty())) {
                // a node of an earlier version cannot tell, but without ACLs it shows everything or nothing
                continue;
            }
            if (selection.isAll()) {
                throw new IOException(
                        "The backup may lack " + list + ": " + refusal.problem().detail()
                                + " Use a user with the right to all of them, or select topics with --topic.",
                        refusal);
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

    private List<SavedGroup> groups() {
        List<SavedGroup> groups = new ArrayList<>();
        for (Group group : admin.groups().list()) {
            try {
                groups.add(new SavedGroup(
                        group.name(),
                        admin.groups().offsets(group.name()).stream()
                                .map(one -> new FetchPosition(one.topic(), one.partition(), one.offset()))
                                .toList()));
            } catch (ProblemException e) {
                if (!e.is(Fault.GROUP_ID_NOT_FOUND)) {
                    throw e;
                }
                // deleted since it was listed
            }
        }
        return groups;
    }

    /**
     * The tasks of stream processing must be saved as of one instant. A first pass copies nearly everything, so that the
     * second one, which leaves out later commits, is over before compaction or deletion gets in its way.
     */
    private void copy(List<TopicBackup> topics) throws IOException, InterruptedException {
        Set<String> states = topics.stream()
                .filter(TopicBackup::isState)
                .map(topic -> topic.topic().name())
                .collect(Collectors.toSet());
        // without transactions, a state must be older than what it has read and written; repartition topics are newer
        // than their inputs
        List<TopicBackup> order = topics.stream()
                .sorted(Comparator.comparing((TopicBackup topic) -> !topic.isState())
                        .thenComparingLong(topic -> -topic.topic().createdIndex()))
                .toList();
        topics.stream().filter(TopicBackup::isState).forEach(state -> checkTasks(state.topic()));
        for (int attempt = 1; ; attempt++) {
            pass(order, TaskCommits.NONE);
            if (states.isEmpty() || lastPass(order, states)) {
                break;
            }
            if (attempt == ATTEMPTS) {
                throw new IOException("The stream-processing applications with the states " + new TreeSet<>(states)
                        + " change too fast to be saved as of one instant. Stop them, or repeat the backup.");
            }
            order.forEach(topic -> topic.partitions().forEach(PartitionBackup::reset));
        }
        for (TopicBackup topic : topics) {
            long missed = topic.partitions().stream()
                    .mapToLong(PartitionBackup::missed)
                    .sum();
            if (missed > 0 && !isOfApplication(topic, states)) {
                notes.add(missed + " offsets of " + topic.topic().name()
                        + " were deleted before the backup had read them.");
            }
        }
    }

    /** The list of transactions would leave out the tasks that the user may not describe. */
    private void checkTasks(Topic state) {
        for (int task = 0; task < state.partitions(); task++) {
            try {
                admin.transactions().get(state.name() + "-" + task);
            } catch (ProblemException e) {
                if (!e.is(Fault.TRANSACTIONAL_ID_NOT_FOUND)) {
                    throw e;
                }
            }
        }
    }

    /** Returns whether the result is consistent. */
    private boolean lastPass(List<TopicBackup> topics, Set<String> states) throws IOException, InterruptedException {
        topics.forEach(topic -> topic.partitions().forEach(PartitionBackup::mark));
        TaskCommits commits = TaskCommits.now(admin, states);
        pass(topics, commits);
        return commits.epochs()
                        .keySet()
                        .containsAll(TaskCommits.list(admin, states).epochs().keySet())
                && topics.stream()
                        .filter(topic -> isOfApplication(topic, states))
                        .noneMatch(topic -> topic.partitions().stream()
                                .anyMatch(partition -> partition.hasMissedRecords()
                                        || (topic.isState() && partition.mayLackCompactedRecords())));
    }

    private static boolean isOfApplication(TopicBackup topic, Set<String> states) {
        return states.stream()
                .anyMatch(state -> topic.topic().name().startsWith(state.substring(0, state.lastIndexOf('.') + 1)));
    }

    private void pass(List<TopicBackup> topics, TaskCommits commits) throws IOException, InterruptedException {
        for (TopicBackup topic : topics) {
            topic.copy(commits, count -> {
                records += count;
                progress.copied(topic.topic().name(), records);
            });
        }
    }
}
