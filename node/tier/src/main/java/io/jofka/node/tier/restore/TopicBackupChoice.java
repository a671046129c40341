package io.jofka.node.tier.restore;

import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.backup.OwnCluster;
import io.jofka.node.tier.backup.SavedImages;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.SavedLog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Without a time, a restore of topics means their last saved state. This checks that one backup has it. Blocks, and throws problems. */
record TopicBackupChoice(SourceBackup chosen, List<String> patterns) {
    /** Returns the backup, with a note for each matching topic that only earlier ones have. */
    SourceBackup checked() {
        Map<String, UUID> topics = matching(chosen.backup());
        Map<String, String> notes = new TreeMap<>();
        Instant chosenAt = Instant.ofEpochMilli(chosen.listed().timeMs());
        for (BackupStore.Listed listed : Sources.backups(chosen.folder())) {
            Instant time = Instant.ofEpochMilli(listed.timeMs());
            Sources.read(chosen.folder(), listed)
                    .map(this::matching)
                    .orElse(Map.of())
                    .forEach((name, id) -> {
                        if (time.isAfter(chosenAt)) {
                            throw OwnCluster.refusal("Topic " + name + " was last saved at " + time
                                    + ", but the last backup with all these topics is that of " + chosenAt
                                    + ". Restore them one by one, or add --at " + chosenAt + ".");
                        } else if (!topics.containsKey(name)) {
                            notes.putIfAbsent(
                                    name,
                                    "Topic " + name + " is not included: it was last saved at " + time
                                            + ". Restore it with --topic " + name + ".");
                        } else if (!id.equals(topics.get(name))) {
                            // a client may have created a deleted topic again, and the newest backup then has the empty
                            // one
                            throw OwnCluster.refusal(
                                    "A topic was deleted and created again. For the earlier one, add --at " + time
                                            + "; for the later one, --at " + chosenAt + ".");
                        }
                    });
        }
        return new SourceBackup(
                chosen.url(),
                chosen.folder(),
                chosen.listed(),
                chosen.backup().toBuilder().addAllNotes(notes.values()).build());
    }

    /** The ids of the matching topics whose records the backup has. */
    private Map<String, UUID> matching(Backup backup) {
        MetadataImage image = SavedImages.unpack(backup.getMetadata().getRecords());
        Map<String, UUID> ids = new TreeMap<>();
        backup.getLogsList().stream()
                .map(SavedLog::getTopic)
                .distinct()
                .filter(name -> OwnCluster.matches(patterns, name))
                .forEach(name -> image.topic(name).ifPresent(topic -> ids.put(name, topic.id())));
        return ids;
    }
}
