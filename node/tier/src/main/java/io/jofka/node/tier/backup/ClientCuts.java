package io.jofka.node.tier.backup;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.jofka.api.model.BackupCut;
import io.jofka.api.model.BackupCutSpec;
import io.jofka.api.model.BackupDetails;
import io.jofka.api.model.BackupKeys;
import io.jofka.api.model.BackupPin;
import io.jofka.api.model.CutPartition;
import io.jofka.api.model.CutPosition;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.tier.proto.SavedProgress;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The deprecated operations with which earlier command lines write a folder themselves: cuts and compaction pins. */
public record ClientCuts(Cuts cuts) {
    private static final int MAX_TOPICS = 20_000;
    private static final int MAX_PINS = 16;
    private static final int MAX_ID = 100;
    private static final int TIMEOUT_MS = 1_000;

    public void pin(BackupPin pin) {
        BackupContext cluster = cuts.cluster();
        String key = "client/" + CallerAccess.current().caller().login().principal() + "/"
                + BodyFields.text("/id", pin.id(), MAX_ID);
        Set<UUID> ids = requireReadableTopics(pin.topics());
        if (ids.isEmpty()
                && BackupContext.rowText(cluster.latestImage(), BackupPins.TABLE, key)
                        .isEmpty()) {
            return;
        }
        cluster.updateTable(BackupPins.TABLE, image -> {
            Set<String> live = BackupPins.live(image, cluster.wallMs()).keySet();
            if (live.size() >= MAX_PINS && !live.contains(key)) {
                throw BackupContext.rejection(
                        "At most " + MAX_PINS + " backups of compacted topics can run at a time.");
            }
            Map<String, Optional<ByteString>> rows = new HashMap<>();
            image.table(BackupPins.TABLE).rows().keySet().stream()
                    .filter(old -> !live.contains(old))
                    .forEach(old -> rows.put(old, Optional.empty()));
            rows.put(
                    key,
                    ids.isEmpty()
                            ? Optional.empty()
                            : Optional.of(BackupPins.row(cluster.wallMs() + StorePin.LEASE_MS, ids.toString())));
            return rows;
        });
    }

    public BackupCut cut(BackupCutSpec spec) {
        Set<UUID> ids = requireReadableTopics(spec.topics());
        if (ids.isEmpty()) {
            return new BackupCut(
                    Instant.ofEpochMilli(cuts.cluster().wallMs()),
                    List.of(),
                    List.of(),
                    List.of(),
                    new BackupDetails(List.of(), List.of(), List.of()),
                    Map.of(),
                    0);
        }
        Cuts.Cut cut = cuts.take(topic -> ids.contains(topic.id()), TIMEOUT_MS);
        if (!ids.equals(requireReadableTopics(spec.topics()))) {
            throw BackupContext.rejection("A topic was deleted meanwhile.");
        }
        Map<String, QueueRef> queues = Maps.uniqueIndex(QueueBackups.in(cut.image()), QueueRef::name);
        return new BackupCut(
                Instant.ofEpochMilli(cut.timeMs()),
                cut.parts().stream()
                        .map(part -> new CutPartition(
                                part.topic().name(),
                                part.id().partition(),
                                part.offsets().logStartOffset(),
                                part.offsets().lastStableOffset(),
                                part.offsets().highWatermark()))
                        .toList(),
                visible(cut.groups(), _ -> null),
                visible(cut.queues(), one -> schedules(queues.get(one.getName()), one)),
                ClientRestores.details(cut, visible(cut.groups(), _ -> null)),
                cut.image().topics().stream()
                        .filter(topic ->
                                ids.contains(topic.id()) || topic.name().equals(BackupKeys.TOPIC))
                        .collect(Collectors.toMap(
                                TopicImage::name, topic -> TierTables.lineage(cut.image(), topic.id()))),
                cut.image().nextProducerId());
    }

    private Set<UUID> requireReadableTopics(List<String> names) {
        Set<UUID> ids = new TreeSet<>();
        for (String name : BodyFields.list("topics", names, MAX_TOPICS)) {
            CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, name);
            TopicImage topic = TopicLookup.find(cuts.cluster().platform().images(), name);
            if ((topic.internal() && !name.equals(BackupKeys.TOPIC))
                    || BackupContext.rowText(
                                    cuts.cluster().currentImage(),
                                    TierTables.RESTORING,
                                    topic.id().toString())
                            .isPresent()) {
                throw BackupContext.rejection(
                        "Topic " + name + (topic.internal() ? " is internal." : " is being restored."));
            }
            ids.add(topic.id());
        }
        return ids;
    }

    /** The reasons of open records are only for those who may read their queue. */
    private static List<CutPosition> visible(
            List<SavedProgress> all, Function<SavedProgress, @Nullable SavedSchedules> schedules) {
        CallerAccess caller = CallerAccess.current();
        return all.stream()
                .filter(one -> caller.isVisible(AclOperation.DESCRIBE, ResourceType.GROUP, one.getName()))
                .map(one -> new CutPosition(
                        one.getName(),
                        one.getTopic(),
                        one.getPartition(),
                        one.getOffset(),
                        one.getOpenList().stream()
                                .map(page -> caller.isVisible(AclOperation.READ, ResourceType.GROUP, one.getName())
                                        ? page
                                        : QueueBackups.withoutReasons(page))
                                .map(page -> Base64.getEncoder().encodeToString(page.toByteArray()))
                                .toList(),
                        one.getMetadata().isEmpty() ? null : one.getMetadata(),
                        schedules.apply(one)))
                .toList();
    }

    /** Null if there is nothing to save. The definitions have the records, so they are only for those who may read the queue. */
    private static @Nullable SavedSchedules schedules(@Nullable QueueRef queue, SavedProgress saved) {
        if (queue == null
                || saved.getPartition() > 0
                || saved.getSchedulesCount() + queue.definition().getDeletedSchedulesCount() == 0) {
            return null;
        }
        Definition definitions = Definition.newBuilder()
                .addAllSchedules(
                        Lists.transform(QueueBackups.schedules(saved.getSchedulesList()), QueueBackups::withoutOwner))
                .addAllDeletedSchedules(queue.definition().getDeletedSchedulesList())
                .build();
        return new SavedSchedules(
                saved.getTopic(),
                definitions.getSchedulesList().stream()
                        .map(one -> new ScheduleProgress(one.getName(), one.getReachedMs(), one.getSinceMs()))
                        .toList(),
                CallerAccess.current().isVisible(AclOperation.READ, ResourceType.GROUP, queue.name())
                        ? Base64.getEncoder().encodeToString(definitions.toByteArray())
                        : null);
    }
}
