package io.jofka.node.queues.rest;

import io.jofka.api.Units;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushAttempt;
import io.jofka.api.model.QueueInfo;
import io.jofka.api.model.QueuePartition;
import io.jofka.api.model.RecordAddress;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.queues.push.Signatures;
import io.jofka.node.records.produce.RecordReader;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.server.Platform;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Describes queues to a caller. Thread-safe. */
record QueueViews(Platform platform, QueueCoordination queues) {
    /** Asks the coordinator, and the leaders for records that it has not seen yet. */
    QueueInfo describe(QueueRef queue) {
        return describe(queue, QueueResets.Skipped.NONE);
    }

    /** @param removed the records that a reset has just skipped */
    QueueInfo describe(QueueRef queue, QueueResets.Skipped removed) {
        Description.Builder known = queues.describe(queue).toBuilder();
        boolean committed = queues.catalog().settings(queue.name()).readCommitted();
        ClusterImage image = platform.images().current();
        List<QueuePartition> partitions = new ArrayList<>();
        Recount recount = new Recount(new QueueRecords(platform, queues, queue), known);
        for (PartitionProgress progress : known.getPartitionsList()) {
            TopicPartition partition = Ids.of(progress.getPartition());
            long unseen = recount.add(progress, queues.countBeyondKnownEnd(progress, committed));
            image.topic(partition.topicId())
                    .map(TopicImage::name)
                    .filter(QueueViews::mayDescribe)
                    .ifPresent(topic -> partitions.add(new QueuePartition(
                            topic,
                            partition.partition(),
                            progress.getStart(),
                            progress.getLag() + unseen,
                            progress.getHorizon() == 0 ? null : progress.getHorizon())));
        }
        partitions.sort(Comparator.comparing(QueuePartition::topic).thenComparingInt(QueuePartition::partition));
        return of(queue, known.build(), partitions, removed);
    }

    private static boolean mayDescribe(String topic) {
        return CallerAccess.current().isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    QueueInfo of(
            QueueRef queue, Description known, @Nullable List<QueuePartition> partitions, QueueResets.Skipped removed) {
        Map<String, String> configs = new TreeMap<>();
        QueueConfigs.ALL.forEach(key -> configs.put(key.name(), queues.catalog().value(queue.name(), key)));
        return new QueueInfo(
                queue.name(),
                queue.topics().stream().filter(QueueViews::mayDescribe).toList(),
                known.getReady(),
                known.getWaitingForKey(),
                known.getLocked(),
                known.getDelayed(),
                known.getDying(),
                known.getDead(),
                known.getExpired(),
                TimeUnit.MILLISECONDS.toSeconds(known.getOldestMs()),
                text(known.getBlocked()),
                queues.catalog().settings(queue.name()).paused(),
                known.getMembersCount(),
                queues.coordinator(queue.name()),
                configs,
                partitions,
                queue.definition().hasPush() ? push(queue, known.getPush(), null) : null,
                (known.getUnscanned() > 0 || removed.isEstimate()) ? Boolean.TRUE : null,
                removed.records() > 0 ? Long.valueOf(removed.records()) : null,
                partitions == null ? null : units(configs.keySet()));
    }

    private static Map<String, String> units(Set<String> names) {
        Map<String, String> units = new TreeMap<>();
        names.forEach(name -> Optional.ofNullable(Units.unitOf(name)).ifPresent(unit -> units.put(name, unit)));
        return units;
    }

    /** Paths and queries often contain a token, so only those who may change the URL see them. */
    static Push push(QueueRef queue, PushStatus status, @Nullable String secret) {
        PushTarget target = queue.definition().getPush();
        boolean whole = CallerAccess.current().isVisible(AclOperation.ALTER_CONFIGS, ResourceType.GROUP, queue.name());
        String error =
                status.getStopped().isEmpty() || status.getDisabled() ? status.getLastError() : status.getStopped();
        return new Push(
                whole ? target.getUrl() : Destinations.origin(target.getUrl()),
                target.getConcurrency(),
                target.getTimeoutMs(),
                target.getWholeRecord() ? "record" : "value",
                secret,
                state(status),
                status.getFailures(),
                error.isEmpty() ? null : error,
                time(status.getLastSuccessMs()),
                time(status.getThrottledUntilMs()),
                target.getHeadersCount() == 0
                        ? null
                        : target.getHeadersMap().keySet().stream().sorted().toList(),
                text(target.getWhere()),
                time(status.getFailingSinceMs()),
                target.getDisableAfterMs(),
                Signatures.prefix(target));
    }

    private static String state(PushStatus status) {
        if (!status.getStopped().isEmpty()) {
            return status.getDisabled() ? "disabled" : "stopped";
        } else if (status.getThrottledUntilMs() > 0) {
            return "throttled";
        }
        return status.getProbing() ? "probing" : status.getFailing() ? "failing" : "active";
    }

    PushAttempt attempt(Attempt attempt) {
        TopicPartition partition = Ids.of(attempt.getRecord().getPartition());
        return new PushAttempt(
                Instant.ofEpochMilli(attempt.getTimeMs()),
                platform.images()
                        .current()
                        .topic(partition.topicId())
                        .map(topic -> new RecordAddress(
                                topic.name(),
                                partition.partition(),
                                attempt.getRecord().getOffset()))
                        .orElse(null),
                attempt.getDeliveries(),
                attempt.getStatus() == 0 ? null : attempt.getStatus(),
                attempt.getDurationMs(),
                text(attempt.getError()));
    }

    static @Nullable Instant time(long ms) {
        return ms <= 0 ? null : Instant.ofEpochMilli(Math.min(ms, RecordReader.MAX_TIMESTAMP_MS));
    }

    static @Nullable String text(String text) {
        return text.isEmpty() ? null : text;
    }
}
