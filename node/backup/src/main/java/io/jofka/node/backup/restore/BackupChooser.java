package io.jofka.node.backup.restore;

import io.jofka.api.ParsedTime;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupSummary;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.common.Wildcards;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the one backup that a request means. If it could mean several, it lists them. Blocks, and throws problems; single use. */
final class BackupChooser {
    private static final int MAX_SHOWN = 10;

    /** @param version tells a topic or queue from one that was created again, and one state of a group or of the access from another */
    private record Item(String name, String version) {}

    /** The last backup of a generation that has an item. */
    private record Sighting(Item item, long size, String cluster, String generation, BackupStore.Listed listed) {}

    /** What one generation has up to the time. */
    private static final class Findings {
        final Map<Item, Sighting> sightings = new LinkedHashMap<>();

        /** The newest backup that has something for each name of the request. */
        @Nullable
        SourceBackup newest;

        Set<Item> items = Set.of();
    }

    private final BackupSource source;
    private final BackupChoice choice;
    private final String ownGeneration;
    private final long atMs;
    private final Set<String> otherNames = new TreeSet<>();
    private final List<String> unreadable = new ArrayList<>();

    BackupChooser(BackupSource source, BackupChoice choice, String ownGeneration, long nowMs) {
        this.source = source;
        this.choice = choice;
        this.ownGeneration = ownGeneration;
        String at = choice.at();
        this.atMs = at == null ? Long.MAX_VALUE : timeMs("/at", at, nowMs);
    }

    static long timeMs(String pointer, String text, long nowMs) {
        try {
            return OffsetSpec.time("at", ParsedTime.signed(text), nowMs);
        } catch (ProblemException e) {
            throw BodyFields.invalid(
                    pointer, "The time must have a zone, as 2026-03-01T12:00:00Z, or be a time ago such as 1h.");
        }
    }

    private List<BackupStore> generations(boolean withOwn) {
        return source.generations().stream()
                .filter(one -> withOwn || !one.generation().equals(ownGeneration))
                .filter(one -> choice.generation() == null || one.generation().equals(choice.generation()))
                .toList();
    }

    /**
     * The newest backup of a cluster.
     *
     * @param prefersOwn whether this cluster comes first; otherwise it does not count
     */
    SourceBackup ofCluster(boolean prefersOwn) {
        List<SourceBackup> found = generations(prefersOwn).stream()
                .flatMap(one -> source.newest(one, listed -> listed.timeMs() <= atMs, _ -> true).stream())
                .toList();
        // a replacement cluster has made backups of nothing
        List<SourceBackup> candidates = found.stream()
                .filter(one -> found.size() == 1 || one.backup().getMetadata().getTopics() > 0)
                .toList();
        return candidates.stream()
                .filter(one ->
                        candidates.size() == 1 || one.directory().generation().equals(ownGeneration))
                .findFirst()
                .orElseThrow(() -> found.isEmpty()
                        ? notFound(prefersOwn)
                        : ambiguity(
                                found.stream()
                                        .sorted(Comparator.comparingLong(
                                                one -> -one.listed().timeMs()))
                                        .map(this::describe),
                                true));
    }

    private String describe(SourceBackup one) {
        BackupSummary summary = BackupContents.summary(one.backup());
        return one.listed().time() + " in generation " + one.directory().generation() + ": cluster "
                + summary.getCluster() + " with " + count(summary.getTopics(), "topic") + " and "
                + count(summary.getRecords(), "record")
                + one.backup().getMetadata().getAncestorsList().stream()
                        .map(earlier -> ", restored from " + earlier)
                        .collect(Collectors.joining());
    }

    static String count(long number, String noun) {
        return String.format(Locale.ROOT, "%,d %s%s", number, noun, number == 1 ? "" : "s");
    }

    /** The backup with the last state of some topics, queues or groups, or of the access. It notes what only earlier ones have. */
    SourceBackup of(RestoreRequest request) {
        if (request.isForAllTopics()
                && source.isFolder()
                && generations(true).stream()
                                .mapToInt(one -> BackupSource.backups(one).size())
                                .sum()
                        == 1) {
            // also if it has no topics
            return ofCluster(true);
        }
        Map<String, Findings> all = new HashMap<>();
        generations(true).forEach(one -> all.put(one.generation(), scan(one, request)));
        Findings own = all.getOrDefault(ownGeneration, new Findings());
        // what this cluster has continued, or given to a drill, is no other candidate
        List<Findings> candidates = all.entrySet().stream()
                .filter(one -> one.getValue().newest != null)
                .filter(one -> one.getKey().equals(ownGeneration)
                        || own.newest == null
                        || !isContinuedBy(one.getValue(), own, request))
                .map(Map.Entry::getValue)
                .toList();
        if (candidates.size() != 1) {
            throw candidates.isEmpty() ? notFound(request, all.values()) : ambiguity(request, candidates, true);
        }
        Findings only = candidates.getFirst();
        SourceBackup chosen = Objects.requireNonNull(only.newest);
        Set<String> names = only.items.stream().map(Item::name).collect(Collectors.toSet());
        List<Sighting> others = only.sightings.values().stream()
                .filter(one -> !only.items.contains(one.item()))
                .toList();
        if (choice.at() == null
                && (others.stream().anyMatch(one -> names.contains(one.item().name()))
                        || only.sightings.values().stream()
                                .anyMatch(one ->
                                        one.listed().timeMs() > chosen.listed().timeMs()))) {
            throw ambiguity(request, candidates, false);
        }
        List<Finding> notes = others.stream()
                .filter(one -> hasLastingVersions(request)
                        && one.listed().timeMs() < chosen.listed().timeMs())
                .limit(MAX_SHOWN)
                .map(one -> Finding.note(
                        "deleted-before-backup",
                        one.item().name(),
                        "Not included, because it was deleted before this backup: " + describe(request, one) + ".",
                        "To restore it, choose its last backup, of "
                                + one.listed().time() + ".",
                        "at=" + one.listed().time()))
                .toList();
        return new SourceBackup(source, chosen.directory(), chosen.listed(), chosen.backup(), notes);
    }

    /** Only topics keep their version through a restore. */
    private static boolean isContinuedBy(Findings other, Findings own, RestoreRequest request) {
        return request.kind() != RestoreRequest.Kind.TOPIC
                || own.sightings.keySet().containsAll(other.items);
    }

    private static boolean hasLastingVersions(RestoreRequest request) {
        return request.kind() == RestoreRequest.Kind.TOPIC || request.kind() == RestoreRequest.Kind.QUEUE;
    }

    private Findings scan(BackupStore directory, RestoreRequest request) {
        Findings found = new Findings();
        List<String> damage = new ArrayList<>();
        var backups = BackupSource.read(
                directory,
                BackupSource.backups(directory).stream()
                        .filter(listed -> listed.timeMs() <= atMs)
                        .toList());
        backups.forEach(read -> read.getValue()
                .ifPresentOrElse(
                        backup -> {
                            Map<Item, Long> items = items(backup, request);
                            items.forEach((item, size) -> found.sightings.putIfAbsent(
                                    item,
                                    new Sighting(
                                            item,
                                            size,
                                            backup.getMetadata().getCluster(),
                                            directory.generation(),
                                            read.getKey())));
                            if (found.newest == null
                                    && !items.isEmpty()
                                    && missingPattern(request, items.keySet()).isEmpty()) {
                                found.newest = source.open(directory, read.getKey(), backup, damage);
                                found.items = items.keySet();
                            }
                        },
                        () -> damage.add(BackupSource.damagedManifest(directory, read.getKey()))));
        unreadable.addAll(damage);
        return found;
    }

    private static Optional<String> missingPattern(RestoreRequest request, Collection<Item> items) {
        return request.patterns().stream()
                .filter(pattern -> items.stream().noneMatch(item -> Wildcards.matches(List.of(pattern), item.name())))
                .findFirst();
    }

    /** What a backup has of the request, with its size. */
    private Map<Item, Long> items(Backup backup, RestoreRequest request) {
        Map<Item, Long> items = new HashMap<>();
        switch (request.kind()) {
            case QUEUE ->
                backup.getQueuesList()
                        .forEach(one -> items.merge(
                                new Item(one.getName(), Long.toString(one.getQueueId())), one.getOffset(), Long::sum));
            case GROUP ->
                backup.getGroupsList().stream()
                        .collect(Collectors.groupingBy(
                                SavedProgress::getName, Collectors.summingLong(SavedProgress::getOffset)))
                        .forEach((name, sum) -> items.put(new Item(name, sum.toString()), sum));
            case ACCESS -> {
                return backup.getLacksAccess()
                        ? items
                        : Map.of(new Item("", Long.toString(backup.getAccessHash())), (long) backup.getAccessItems());
            }
            case TOPIC, CLUSTER ->
                backup.getLogsList()
                        .forEach(log ->
                                items.merge(new Item(log.getTopic(), log.getFirstId()), log.getRecords(), Long::sum));
        }
        items.keySet().stream()
                .map(Item::name)
                .filter(_ -> otherNames.size() <= MAX_SHOWN)
                .forEach(otherNames::add);
        items.keySet().removeIf(item -> !request.matches(item.name()));
        return items;
    }

    private ProblemException ambiguity(RestoreRequest request, List<Findings> candidates, boolean namesGeneration) {
        return ambiguity(
                candidates.stream()
                        .flatMap(one -> one.sightings.values().stream())
                        .sorted(Comparator.<Sighting>comparingLong(
                                        one -> -one.listed().timeMs())
                                .thenComparing(one -> one.item().name()))
                        .map(one -> one.listed().time() + (namesGeneration ? " in generation " + one.generation() : "")
                                + ": " + describe(request, one)),
                namesGeneration);
    }

    private static String describe(RestoreRequest request, Sighting one) {
        String what = switch (request.kind()) {
            case TOPIC, CLUSTER -> "topic " + one.item().name() + " with " + count(one.size(), "record");
            case QUEUE, GROUP ->
                String.format(
                        Locale.ROOT,
                        "%s %s, whose offsets add up to %,d",
                        request.kind().noun(),
                        one.item().name(),
                        one.size());
            case ACCESS -> one.size() + " users, ACLs and quotas";
        };
        return what + " in cluster " + one.cluster();
    }

    private static ProblemException ambiguity(Stream<String> newestFirst, boolean namesGeneration) {
        List<String> all = newestFirst.toList();
        return BackupContext.rejection(
                "Several backups could be meant, so nothing has changed. Choose one of those below.\n  "
                        + all.stream().limit(MAX_SHOWN).collect(Collectors.joining("\n  "))
                        + (all.size() > MAX_SHOWN
                                ? "\n  and " + (all.size() - MAX_SHOWN) + " earlier ones, which any other time selects"
                                : ""),
                namesGeneration ? new String[] {"generation", "at"} : new String[] {"at"});
    }

    private ProblemException notFound(RestoreRequest request, Collection<Findings> all) {
        if (otherNames.isEmpty()
                && generations(true).stream()
                        .flatMap(one -> BackupSource.backups(one).stream())
                        .noneMatch(one -> one.timeMs() <= atMs)) {
            return notFound(true);
        } else if (otherNames.isEmpty() && !unreadable.isEmpty()) {
            return BackupContext.rejection(unreadable.getFirst());
        } else if (request.kind() == RestoreRequest.Kind.ACCESS) {
            return BackupContext.rejection("The backup has no users, ACLs and quotas.");
        }
        String noun = request.kind().noun();
        return missingPattern(
                        request,
                        all.stream()
                                .flatMap(one -> one.sightings.keySet().stream())
                                .toList())
                .map(pattern -> BackupContext.rejection("The " + source.noun() + " has no " + noun + " that matches '"
                        + Parameters.abbreviate(pattern) + "'"
                        + (choice.at() == null ? "" : " up to " + Instant.ofEpochMilli(atMs)) + "."
                        + (otherNames.isEmpty()
                                ? ""
                                : " Its " + noun + "s include " + String.join(", ", otherNames) + ".")))
                .orElseGet(() -> ambiguity(request, List.copyOf(all), all.size() > 1));
    }

    private ProblemException notFound(boolean withOwn) {
        var first = generations(withOwn).stream()
                .flatMap(directory -> BackupSource.backups(directory).stream().map(one -> Map.entry(directory, one)))
                .min(Comparator.comparingLong(one -> one.getValue().timeMs()));
        String detail = first.map(one -> one.getValue().timeMs() > atMs
                        ? "The first backup is from " + one.getValue().time() + ", which is after "
                                + Instant.ofEpochMilli(atMs) + "."
                        : BackupSource.damagedManifest(one.getKey(), one.getValue()))
                .orElse("The " + source.noun() + " has no finished backup"
                        + (choice.generation() != null
                                ? " in that generation. Choose one that 'jofka backup list' shows"
                                : withOwn || source.isFolder() ? "" : " of another cluster")
                        + ".");
        return BackupContext.rejection(detail);
    }
}
