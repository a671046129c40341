package io.jofka.node.backup.save;

import com.google.common.collect.Maps;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.RestoredSubjects;
import io.jofka.node.registry.machine.SchemaCopy;
import io.jofka.node.registry.machine.SchemaUses;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.OperationRight;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the metadata that a folder gets: what its topics, groups and queues need, as far as the caller may read it. No folder has
 * the secrets of webhooks, which nodes never reveal.
 *
 * @param backup says what the folder has
 * @param hasAllTopics whether the caller has selected none
 * @param notes receives what is left out
 */
record FolderMetadata(MetadataImage image, Backup backup, boolean hasAllTopics, List<String> notes) {
    MetadataImage select(SchemaUses uses) {
        Set<UUID> topics = BackupContents.allLogs(backup)
                .map(log -> image.topic(log.getTopic()).orElseThrow().id())
                .collect(Collectors.toSet());
        Set<String> readers = Stream.concat(backup.getGroupsList().stream(), backup.getQueuesList().stream())
                .map(SavedProgress::getName)
                .collect(Collectors.toSet());
        List<MetadataRecord> records = new ArrayList<>();
        ImageRecords.of(image).stream()
                .filter(record -> isNeeded(record, topics, readers))
                .forEach(records::add);
        QueueBackups.in(image).stream()
                .filter(queue -> readers.contains(queue.name()) || !backup.getIsPartial())
                .forEach(queue -> records.add(QueueBackups.record(withoutSecrets(queue))));
        schemas(uses)
                .rows()
                .forEach((key, row) -> records.add(
                        new MetadataRecord.TableChange(FeatureTable.SCHEMAS, 1, Map.of(key, Optional.of(row)))));
        return ImageRecords.image(records, 0, 0);
    }

    private boolean isNeeded(MetadataRecord record, Set<UUID> topics, Set<String> readers) {
        return switch (record) {
            case MetadataRecord.Cluster _, MetadataRecord.Feature _, MetadataRecord.ProducerIdBlock _ -> true;
            case MetadataRecord.Topic topic -> topics.contains(topic.id());
            case MetadataRecord.Partition partition -> topics.contains(partition.topicId());
            case MetadataRecord.TopicConfig config -> topics.contains(config.topicId());
            case MetadataRecord.UserCredential _, MetadataRecord.Acl _, MetadataRecord.Quota _ ->
                !backup.getLacksAccess();
            case MetadataRecord.UserSeed _ -> !backup.getIsPartial();
            case MetadataRecord.NodeConfig config -> !backup.getIsPartial() || isOfReader(config.node(), readers);
            case MetadataRecord.TableChange change ->
                Set.of(OffsetGaps.TABLE, TierTables.RESTORE, TierTables.STATE).contains(change.table())
                        && change.rows().keySet().stream().anyMatch(key -> namesOneOf(key, topics));
            default -> false;
        };
    }

    /** Those who may describe a queue see its configuration. That of a group needs a right of its own. */
    private boolean isOfReader(String key, Set<String> readers) {
        if (!NamedConfigs.of(key).equals(Optional.of(NamedConfigs.GROUP))) {
            return false;
        }
        String name = NamedConfigs.GROUP.name(key);
        return readers.contains(name)
                && (backup.getQueuesList().stream()
                                .anyMatch(queue -> queue.getName().equals(name))
                        || CallerAccess.current().isVisible(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP, name));
    }

    private static boolean namesOneOf(String key, Set<UUID> topics) {
        return Stream.of(key.split("/", -1))
                .filter(part -> part.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .anyMatch(id -> topics.contains(UUID.fromString(id)));
    }

    private QueueRef withoutSecrets(QueueRef queue) {
        Definition all = queue.definition();
        Definition.Builder saved =
                Definition.newBuilder().setId(all.getId()).addAllDeletedSchedules(all.getDeletedSchedulesList());
        List<String> topics = queue.topics().stream()
                .filter(topic -> !backup.getIsPartial()
                        || backup.getLogsList().stream()
                                .anyMatch(log -> log.getTopic().equals(topic)))
                .toList();
        topics.forEach(topic -> saved.addSourcesBuilder().setTopic(topic));
        if (QueueSchedules.mayExist(all)
                && !CallerAccess.current().isVisible(AclOperation.READ, ResourceType.GROUP, queue.name())) {
            notes.add("The schedules of queue " + queue.name() + " are not saved, because this user may not read it.");
        }
        if (all.hasPush()) {
            PushTarget push = all.getPush();
            saved.getPushBuilder()
                    .setUrl("//" + URI.create(push.getUrl()).getHost())
                    .setConcurrency(push.getConcurrency())
                    .setTimeoutMs(push.getTimeoutMs())
                    .setWholeRecord(push.getWholeRecord())
                    .setWhere(push.getWhere())
                    .setHeaderPrefix(push.getHeaderPrefix())
                    .putAllHeaders(Maps.transformValues(push.getHeadersMap(), _ -> ""));
            notes.add("The URL, secret and headers of the push of queue " + queue.name()
                    + " are not saved, because a folder holds no secrets of webhooks. A backup in a store has them.");
        }
        return new QueueRef(
                queue.name(), saved.setFixedTopics(all.getFixedTopics()).build());
    }

    private FeatureTable schemas(SchemaUses uses) {
        CallerAccess caller = CallerAccess.current();
        FeatureTable all = image.table(FeatureTable.SCHEMAS);
        Predicate<String> isVisible =
                subject -> caller.includeInList(ResourceType.TOPIC, OperationRight.topicOf(subject), hasAllTopics);
        if (hasAllTopics && new RegistryState(all).subjects("").allMatch(isVisible)) {
            return all;
        }
        RestoredSubjects subjects = new RestoredSubjects(all, isVisible);
        BackupContents.byTopic(backup.getLogsList().stream())
                .keySet()
                .forEach(topic -> subjects.addTopic(
                        topic, topic, image.topic(topic).orElseThrow().configs()));
        SchemaCopy.Plan plan = subjects.plan(FeatureTable.EMPTY, uses, false);
        plan.findings().stream().filter(Finding::blocks).findFirst().ifPresent(conflict -> {
            throw RegistryError.notPermitted(conflict.message());
        });
        return plan.result().table();
    }
}
