package io.jofka.node.tier.restore;

import io.jofka.node.common.Wildcards;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.backup.SavedImages;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.SavedLog;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the backup that was chosen for some topics with what the other backups have of them. Blocks, and throws problems. */
record TopicBackupChoice(SourceBackup chosen, List<String> patterns) {
    private static final int MAX_SHOWN = 20;

    /** A topic that is created again gets another first id; one that is restored keeps it. */
    private record Identity(String name, String firstId) {}

    private record Saved(Identity topic, long timeMs, long bytes) {
        String text() {
            return topic.name + " with " + bytes + " bytes (--at " + Instant.ofEpochMilli(timeMs) + ")";
        }
    }

    /**
     * Returns the backup, with a note on what only earlier ones have.
     *
     * @param hasTime without a time, the user expects the last saved state of each topic, so anything else is rejected
     */
    SourceBackup checked(boolean hasTime) {
        long chosenMs = chosen.listed().timeMs();
        Collection<Saved> last = lastSaved(hasTime ? chosenMs : Long.MAX_VALUE);
        List<Saved> earlier = last.stream().filter(one -> one.timeMs < chosenMs).toList();
        Set<String> names =
                chosen.backup().getLogsList().stream().map(SavedLog::getTopic).collect(Collectors.toSet());
        // a client may have created a deleted topic again, and the newest backup then has the empty one
        boolean isCreatedAgain = earlier.stream().anyMatch(one -> names.contains(one.topic.name));
        if (!hasTime && (isCreatedAgain || last.stream().anyMatch(one -> one.timeMs > chosenMs))) {
            throw BackupContext.rejection((isCreatedAgain
                            ? "A topic was deleted and created again."
                            : "The topics were last saved at different times.")
                    + " Restore each with --topic and the time that you want: " + text(last));
        }
        Backup.Builder noted = chosen.backup().toBuilder();
        if (!earlier.isEmpty()) {
            noted.addNotes("Not included, because they were deleted before this backup: " + text(earlier));
        }
        return new SourceBackup(chosen.url(), chosen.directory(), chosen.listed(), noted.build());
    }

    /** The last backup of each matching topic up to a time. */
    private Collection<Saved> lastSaved(long untilMs) {
        Map<Identity, Saved> last = new HashMap<>();
        for (BackupStore.Listed listed : RestoreSources.backups(chosen.directory())) {
            if (listed.timeMs() <= untilMs) {
                RestoreSources.read(chosen.directory(), listed)
                        .ifPresent(backup -> sizes(backup)
                                .forEach((topic, bytes) ->
                                        last.putIfAbsent(topic, new Saved(topic, listed.timeMs(), bytes))));
            }
        }
        return last.values();
    }

    private Map<Identity, Long> sizes(Backup backup) {
        MetadataImage image = SavedImages.unpack(backup.getMetadata().getRecords());
        return backup.getLogsList().stream()
                .filter(log -> Wildcards.matches(patterns, log.getTopic()))
                .collect(Collectors.groupingBy(
                        log -> new Identity(
                                log.getTopic(),
                                TierTables.firstId(
                                        image,
                                        image.topic(log.getTopic())
                                                .orElseThrow()
                                                .id())),
                        Collectors.summingLong(BackupStore::bytes)));
    }

    private static String text(Collection<Saved> topics) {
        return topics.stream()
                .sorted(Comparator.comparingLong(Saved::timeMs).thenComparing(one -> one.topic.name))
                .limit(MAX_SHOWN)
                .map(Saved::text)
                .collect(Collectors.joining(
                        ", ", "", topics.size() > MAX_SHOWN ? ", and " + (topics.size() - MAX_SHOWN) + " more." : "."));
    }
}
