package io.jofka.node.backup.restore;

import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The groups whose consumers must wait for a restore, since they would start without their offsets. A hold names an
 * unfinished topic, so it also ends when that is deleted. Pure.
 */
public final class HeldGroups {
    /** Prefix of the rows of {@link TierTables#RESTORE}, by the name of a group, with the id of that topic. */
    private static final String HELD = "group/";

    private HeldGroups() {}

    public static boolean isHeld(ClusterImage image, String group) {
        return SavedImages.isHalfRestored(image)
                || BackupContext.rowText(image, TierTables.RESTORE, HELD + group)
                        .map(UUID::fromString)
                        .filter(topic -> image.topic(topic).isPresent() && BackupContext.isBeingRestored(image, topic))
                        .isPresent();
    }

    /** To be committed before the topics are begun. */
    static List<List<MetadataRecord>> holds(RestorePlan plan) {
        return rows(plan, true);
    }

    /** To be committed when the groups have their offsets. */
    static List<List<MetadataRecord>> releases(RestorePlan plan) {
        return rows(plan, false);
    }

    private static List<List<MetadataRecord>> rows(RestorePlan plan, boolean isHeld) {
        if (plan.input().request().isCluster()) {
            return List.of();
        }
        return plan.readers().groups().stream()
                .flatMap(group -> group.positions().stream()
                        .map(Position::topic)
                        .filter(TopicPlan::isWritten)
                        .limit(1)
                        .map(topic -> List.<MetadataRecord>of(RestoreInput.row(
                                TierTables.RESTORE,
                                HELD + group.name(),
                                isHeld ? BackupContext.rowValue(topic.id().toString()) : Optional.empty()))))
                .toList();
    }
}
