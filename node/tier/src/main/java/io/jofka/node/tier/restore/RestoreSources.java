package io.jofka.node.tier.restore;

import io.jofka.api.model.BackupChoice;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stores from which this node may restore, and the backups in them. It only reads. Thread-safe; blocks, and throws problems.
 *
 * @param stores by URL; the first is the default
 */
public record RestoreSources(SequencedMap<String, ObjectStore> stores) {
    private static final Pattern GENERATION = Pattern.compile("[\\p{XDigit}-]{36}");

    String url(@Nullable String given) {
        return stores.keySet().stream()
                .filter(url ->
                        given == null || (given + "/").replaceAll("/+", "/").equals((url + "/").replaceAll("/+", "/")))
                .findFirst()
                .orElseThrow(() -> BackupContext.rejection(
                        stores.isEmpty()
                                ? "This node has no store. Start it with jofka.tier.url or jofka.restore.url."
                                : "This node reads only " + String.join(" and ", stores.keySet())
                                        + ". For another store, start all nodes with jofka.restore.url."));
    }

    ObjectStore store(String url) {
        return Objects.requireNonNull(stores.get(url(url)));
    }

    List<BackupStore> generations(String url) {
        return store(url).directories("").join().stream()
                .filter(GENERATION.asMatchPredicate())
                .map(name -> new BackupStore(store(url), name))
                .toList();
    }

    /** Newest first. If there are no backups, the metadata snapshots of an earlier Jofka version are listed as one. */
    static List<BackupStore.Listed> backups(BackupStore directory) {
        List<BackupStore.Listed> all = directory.list();
        long timeMs = all.isEmpty() ? new SnapshotDirectory(directory.store(), directory.generation()).lastTimeMs() : 0;
        return timeMs == 0
                ? all
                : List.of(new BackupStore.Listed(
                        directory.generation() + "/cluster/" + timeMs, timeMs, true, -1, "complete"));
    }

    static Optional<Backup> read(BackupStore directory, BackupStore.Listed listed) {
        return listed.bytes() >= 0
                ? directory.read(listed)
                : new SnapshotReader(new SnapshotDirectory(directory.store(), directory.generation())).read();
    }

    static String damagedManifest(BackupStore.Listed listed) {
        return "The backup of " + Instant.ofEpochMilli(listed.timeMs()) + " cannot be read: " + listed.key()
                + " is damaged, or from a later version.";
    }

    /** The newest backup that passes the filters. Its damage list also names newer, unreadable backups. */
    static Optional<SourceBackup> newest(
            String url, BackupStore directory, Predicate<BackupStore.Listed> filter, Predicate<Backup> fits) {
        List<String> damage = new ArrayList<>();
        for (BackupStore.Listed listed :
                backups(directory).stream().filter(filter).toList()) {
            Optional<Backup> backup = read(directory, listed);
            if (backup.isEmpty()) {
                damage.add(damagedManifest(listed));
            } else if (fits.test(backup.get())) {
                return Optional.of(new SourceBackup(
                        url,
                        directory,
                        listed,
                        resolveObjectLocations(directory, backup.get())
                                .addAllDamage(damage)
                                .build()));
            }
        }
        return Optional.empty();
    }

    /** An object that a restored cluster had not copied yet is in another folder of its manifest. */
    private static Backup.Builder resolveObjectLocations(BackupStore store, Backup backup) {
        Backup.Builder located = backup.toBuilder();
        for (SavedLog.Builder log : located.getLogsBuilderList()) {
            Manifest tiered = log.getTiered();
            if (tiered.getFoldersCount() > 1) {
                Set<String> keys = new HashSet<>();
                tiered.getFoldersList()
                        .forEach(directory -> keys.addAll(new VerifiedReads(store.store())
                                .sizes(directory)
                                .keySet()));
                log.getTieredBuilder()
                        .getObjectsBuilderList()
                        .forEach(object -> IntStream.range(0, tiered.getFoldersCount())
                                .filter(i -> keys.contains(ObjectKey.of(
                                        tiered, object.clone().setFolder(i).build())))
                                .findFirst()
                                .ifPresent(object::setFolder));
            }
        }
        return located;
    }

    /** Selects a backup. Fails if several other clusters match, since the newest may come from a test restore. */
    SourceBackup choose(BackupChoice choice, String ownGeneration, boolean prefersOwn, Predicate<Backup> fits) {
        String url = url(choice.url());
        long atMs = time(choice.at());
        List<SourceBackup> found = generations(url).stream()
                .filter(directory -> prefersOwn || !directory.generation().equals(ownGeneration))
                .flatMap(directory -> newest(url, directory, listed -> listed.timeMs() <= atMs, fits).stream())
                .toList();
        List<SourceBackup> matching = found.stream()
                .filter(one -> choice.generation() != null
                        ? one.directory().generation().equals(choice.generation())
                        : found.size() == 1 || one.backup().getMetadata().getTopics() > 0)
                .toList();
        return matching.stream()
                .filter(one ->
                        matching.size() == 1 || one.directory().generation().equals(ownGeneration))
                .findFirst()
                .orElseThrow(() -> BackupContext.rejection((found.isEmpty()
                                ? "The store has no such backup" + (prefersOwn ? "" : " of another cluster")
                                : "Choose one of these with --generation: "
                                        + found.stream()
                                                .map(one -> one.directory().generation() + " (saved at "
                                                        + Instant.ofEpochMilli(
                                                                one.listed().timeMs())
                                                        + one.backup().getMetadata().getAncestorsList().stream()
                                                                .map(earlier -> ", restored from " + earlier)
                                                                .collect(Collectors.joining())
                                                        + ")")
                                                .collect(Collectors.joining(", ")))
                        + ". 'jofka backup list' shows all backups."));
    }

    private static long time(@Nullable String given) {
        try {
            return given == null
                    ? Long.MAX_VALUE
                    : OffsetDateTime.parse(given).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException e) {
            throw BodyFields.invalid("/at", "'at' must be a time with a zone, such as 2026-03-01T12:00:00Z.");
        }
    }
}
