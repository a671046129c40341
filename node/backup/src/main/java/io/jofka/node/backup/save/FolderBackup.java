package io.jofka.node.backup.save;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.FolderBackupSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.common.Wildcards;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.registry.machine.SchemaUses;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.tier.store.ObjectStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** Makes a backup in a folder of the caller, with what the caller may read. Blocks, and throws problems; single use. */
public final class FolderBackup {
    private static final int MAX_PATTERNS = 1_000;

    private final Cuts cuts;
    private final BackupContext cluster;
    private final CallerAccess caller = CallerAccess.current();
    private final List<String> patterns;
    private final boolean hasAccess;
    private final List<String> notes = new ArrayList<>();

    /** Throws a problem unless the caller has the rights. */
    public FolderBackup(Cuts cuts, FolderBackupSpec spec) {
        this.cuts = cuts;
        this.cluster = cuts.cluster();
        this.patterns = BodyFields.list("backup/topics", spec.topics(), MAX_PATTERNS);
        this.hasAccess = patterns.isEmpty() && !Boolean.TRUE.equals(spec.withoutAccess());
        MetadataImage image = cluster.latestImage();
        List<String> topics = BackupContext.topics(image).stream()
                .map(TopicImage::name)
                .filter(name -> isListed(ResourceType.TOPIC, name))
                .toList();
        for (String pattern : patterns) {
            if (topics.stream().noneMatch(name -> Wildcards.matches(List.of(pattern), name))) {
                throw new ProblemException(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        "The cluster has no topic that matches '" + Parameters.abbreviate(pattern) + "'.");
            }
        }
        topics.stream().filter(this::matches).forEach(name -> {
            caller.require(AclOperation.READ, ResourceType.TOPIC, name);
            caller.require(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name);
        });
        if (hasAccess) {
            requireAccessRights(image);
        }
    }

    private boolean matches(String topic) {
        return patterns.isEmpty() || Wildcards.matches(patterns, topic);
    }

    /** A backup of everything fails rather than lack what its caller may not describe. */
    private boolean isListed(ResourceType type, String name) {
        try {
            return caller.includeInList(type, name, patterns.isEmpty());
        } catch (ProblemException e) {
            throw new ProblemException(
                            e.problem().fault(),
                            e.problem().detail() + " Use a user with the right to all of them, or select topics.")
                    .suggest("topics");
        }
    }

    private void requireAccessRights(MetadataImage image) {
        try {
            caller.require(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER.name());
            caller.require(AclOperation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, Resource.CLUSTER.name());
            if (!image.users().names().stream().allMatch(caller::mayChangeUser)) {
                throw new ProblemException(Fault.FORBIDDEN, "Only a super user can save super users.");
            }
        } catch (ProblemException e) {
            throw new ProblemException(
                            e.problem().fault(),
                            "Users, ACLs and quotas cannot be saved: "
                                    + e.problem().detail() + " To save the rest, leave them out.")
                    .suggest("withoutAccess");
        }
    }

    private boolean isSelected(TopicImage topic) {
        return (topic.internal()
                        ? topic.name().equals(IdempotencyConfig.TOPIC)
                        : matches(topic.name())
                                && caller.isVisible(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic.name()))
                && caller.isVisible(AclOperation.READ, ResourceType.TOPIC, topic.name());
    }

    /** @param isAbandoned whether the client has left */
    public BackupContent save(ObjectStore folder, BooleanSupplier isAbandoned) {
        // a generation of its own, so that the folder can be copied into any store
        BackupStore store = new BackupStore(
                folder, cluster.platform().node().random().nextUuid().toString());
        MetadataImage before = cluster.latestImage();
        List<UUID> compacted = BackupContext.topics(before).stream()
                .filter(topic -> isSelected(topic) && cluster.settings(topic).compact())
                .map(TopicImage::id)
                .toList();
        SchemaUses uses = new SchemaUses(patterns.isEmpty() ? FeatureTable.EMPTY : before.table(FeatureTable.SCHEMAS));
        BackupRun.Result run;
        try (StorePin pin = StorePin.ofTopics(cluster, isAbandoned, compacted)) {
            run = new BackupRun(
                            cuts,
                            new BackupTarget(store, pin, Optional.empty(), 0, Set.of(), uses::add),
                            PreviousBackup.NONE)
                    .save(this::isSelected, _ -> Optional.empty());
            pin.confirm();
        }
        Backup.Builder backup = run.backup().toBuilder()
                .clearGroups()
                .addAllGroups(visible(run.backup().getGroupsList()))
                .clearQueues()
                .addAllQueues(visible(run.backup().getQueuesList()))
                .setLacksAccess(!hasAccess)
                .setIsPartial(
                        !hasAccess || (caller.enforcement() != AccessPolicy.Enforcement.NONE && !caller.isSuperUser()))
                .setLacksKeys(run.image()
                        .topic(IdempotencyConfig.TOPIC)
                        .filter(keys -> !isSelected(keys))
                        .isPresent());
        if (backup.getLacksKeys()) {
            notes.add("Idempotency keys are not saved, because this user may not read the topic "
                    + IdempotencyConfig.TOPIC + ".");
        }
        MetadataImage image = new FolderMetadata(run.image(), backup.build(), patterns.isEmpty(), notes).select(uses);
        SavedMetadata.Builder metadata =
                SavedImages.of(cluster, image).toBuilder().putAllTopicDefaults(cluster.topicDefaults(run.image()));
        Backup whole = BackupContents.indexed(
                backup.setMetadata(backup.getIsPartial() ? metadata.clearSuperUsers() : metadata)
                        .addAllNotes(notes)
                        .build(),
                image);
        return BackupContents.content(
                whole, image, store.write(run.timeMs(), whole).time(), (_, _) -> true);
    }

    /** The schedules and the reasons of jobs are only for those who may read their queue. */
    private List<SavedProgress> visible(List<SavedProgress> all) {
        List<SavedProgress> shown = all.stream()
                .filter(one -> isListed(ResourceType.GROUP, one.getName()))
                .map(one -> caller.isVisible(AclOperation.READ, ResourceType.GROUP, one.getName())
                        ? one.toBuilder()
                                .clearSchedules()
                                .addAllSchedules(QueueBackups.schedules(one.getSchedulesList()).stream()
                                        .map(schedule -> QueueBackups.withoutOwner(schedule)
                                                .toByteString())
                                        .toList())
                                .build()
                        : one.toBuilder()
                                .clearSchedules()
                                .clearOpen()
                                .addAllOpen(one.getOpenList().stream()
                                        .map(QueueBackups::withoutReasons)
                                        .toList())
                                .build())
                .toList();
        String note = "Only the groups and queues that this user may describe are saved.";
        if (shown.size() < all.size() && !notes.contains(note)) {
            notes.add(note);
        }
        return shown;
    }
}
