package io.jofka.node.backup.restore;

import com.google.common.collect.Iterables;
import io.jofka.api.model.BackupInfo;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupSummary;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A store or folder with backups, which is only read. Thread-safe; blocks.
 *
 * @param url empty for a folder of a client, whose content no node has checked
 * @param isKnownDamaged whether a checksum beside the backups shows that an object is damaged
 */
public record BackupSource(String url, ObjectStore store, Predicate<String> isKnownDamaged) {
    private static final Pattern GENERATION = Pattern.compile("[\\p{XDigit}-]{36}");

    public static BackupSource ofFolder(ObjectStore folder, Predicate<String> isKnownDamaged) {
        return new BackupSource("", folder, isKnownDamaged);
    }

    boolean isFolder() {
        return url.isEmpty();
    }

    String noun() {
        return isFolder() ? "folder" : "store";
    }

    List<BackupStore> generations() {
        return store.directories("").join().stream()
                .filter(GENERATION.asMatchPredicate())
                .map(name -> new BackupStore(store, name))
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

    private static Optional<Backup> read(BackupStore directory, BackupStore.Listed listed) {
        return listed.bytes() >= 0
                ? directory.read(listed)
                : new SnapshotReader(new SnapshotDirectory(directory.store(), directory.generation())).read();
    }

    /** Reads ahead only after the first, which most callers look for. */
    static Iterable<Map.Entry<BackupStore.Listed, Optional<Backup>>> read(
            BackupStore directory, List<BackupStore.Listed> backups) {
        return Iterables.concat(
                Iterables.transform(Iterables.limit(backups, 1), first -> Map.entry(first, read(directory, first))),
                Iterables.transform(
                        directory.readAll(backups.stream().skip(1).toList()),
                        read -> Map.entry(read.listed(), read.stored().map(BackupStore.Stored::backup))));
    }

    static BackupInfo info(BackupStore directory, BackupStore.Listed listed) {
        Optional<BackupSummary> summary = listed.bytes() >= 0
                ? directory.summary(listed)
                : read(directory, listed).map(BackupContents::summary);
        return directory.info(
                listed,
                summary.orElse(BackupSummary.getDefaultInstance()),
                summary.isPresent() ? List.of() : List.of(BackupContents.damaged(damagedManifest(directory, listed))));
    }

    static String damagedManifest(BackupStore directory, BackupStore.Listed listed) {
        return "The backup of " + listed.time() + " cannot be read: " + directory.unreadableKey(listed)
                + " is missing or damaged, or from a later version.";
    }

    /** The newest backup that passes the filters. Its damage also names newer, unreadable backups. */
    Optional<SourceBackup> newest(BackupStore directory, Predicate<BackupStore.Listed> filter, Predicate<Backup> fits) {
        List<String> damage = new ArrayList<>();
        for (var read :
                read(directory, backups(directory).stream().filter(filter).toList())) {
            BackupStore.Listed listed = read.getKey();
            Optional<Backup> backup = read.getValue();
            if (backup.isEmpty()) {
                damage.add(damagedManifest(directory, listed));
            } else if (fits.test(backup.get())) {
                return Optional.of(open(directory, listed, backup.get(), damage));
            }
        }
        return Optional.empty();
    }

    /** An object that a restored cluster had not copied yet is in another folder of its manifest. */
    SourceBackup open(BackupStore directory, BackupStore.Listed listed, Backup backup, List<String> damage) {
        Backup.Builder located = backup.toBuilder().addAllDamage(damage);
        for (SavedLog.Builder log : located.getLogsBuilderList()) {
            Manifest tiered = log.getTiered();
            if (tiered.getFoldersCount() > 1) {
                Set<String> keys = new HashSet<>();
                tiered.getFoldersList()
                        .forEach(folder -> keys.addAll(
                                new VerifiedReads(store).sizes(folder).keySet()));
                log.getTieredBuilder()
                        .getObjectsBuilderList()
                        .forEach(object -> IntStream.range(0, tiered.getFoldersCount())
                                .filter(i -> keys.contains(ObjectKey.of(
                                        tiered, object.clone().setFolder(i).build())))
                                .findFirst()
                                .ifPresent(object::setFolder));
            }
        }
        return new SourceBackup(this, directory, listed, located.build(), List.of());
    }
}
