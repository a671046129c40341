package io.jofka.node.security;

import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reports who deletes records. */
public final class AuditedOffsets implements OffsetService {
    private final OffsetService service;
    private final MetadataImages images;
    private final ChangeAudit audit;

    public AuditedOffsets(OffsetService service, MetadataImages images, Consumer<ClientChange> audit) {
        this.service = service;
        this.images = images;
        this.audit = new ChangeAudit(audit);
    }

    @Override
    public CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset) {
        return audit.report(
                "deleteRecords",
                "partition " + name(partition, images),
                "before=" + beforeOffset,
                service.deleteRecords(partition, beforeOffset),
                result -> result instanceof Outcome.Rejected<Long> rejected
                        ? Optional.of(rejected.fault())
                        : Optional.empty());
    }

    public static String name(TopicPartition partition, MetadataImages images) {
        String topic = images.current()
                .topic(partition.topicId())
                .map(TopicImage::name)
                .orElseGet(() -> partition.topicId().toString());
        return topic + "-" + partition.partition();
    }

    @Override
    public Outcome<PartitionOffsets> offsets(TopicPartition partition, int currentLeaderEpoch) {
        return service.offsets(partition, currentLeaderEpoch);
    }

    @Override
    public Outcome<TimestampedOffset> find(
            TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch) {
        return service.find(partition, query, isolation, currentLeaderEpoch);
    }

    @Override
    public void awaitAcknowledged(List<TopicPartition> partitions) {
        service.awaitAcknowledged(partitions);
    }

    @Override
    public Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch) {
        return service.endOffsetFor(partition, leaderEpoch, currentLeaderEpoch);
    }
}
