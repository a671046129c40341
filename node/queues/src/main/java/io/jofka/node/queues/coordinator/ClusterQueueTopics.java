package io.jofka.node.queues.coordinator;

import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.machine.QueueTopics;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongUnaryOperator;

/** The topics and queues of a cluster image. Immutable. */
final class ClusterQueueTopics extends ClusterTopics implements QueueTopics {
    private final ClusterImage image;
    private final QueueCatalog catalog;
    private final QueueCatalog.Rows rows;

    ClusterQueueTopics(ClusterImage image, QueueCatalog catalog) {
        super(image);
        this.image = image;
        this.catalog = catalog;
        this.rows = catalog.rows(image);
    }

    @Override
    protected boolean isValidFor(ClusterImage before, ClusterImage after) {
        return after.table(QueueCatalog.TABLE).revision() == revision()
                && after.table(FeatureTable.LINKS).revision()
                        == before.table(FeatureTable.LINKS).revision()
                && super.isValidFor(before, after)
                && after.changedTopics(before).orElseThrow().stream()
                        .allMatch(id -> before.topic(id)
                                .map(TopicImage::configs)
                                .equals(after.topic(id).map(TopicImage::configs)));
    }

    @Override
    public long timeRetentionMs(UUID topicId) {
        return image.topic(topicId)
                .map(topic -> catalog.timeRetentionMs(image, topic))
                .orElse(0L);
    }

    @Override
    public long revision() {
        return rows.table().revision();
    }

    @Override
    public Optional<Defined> queue(long id) {
        return Optional.ofNullable(rows.names().get(id))
                .map(name -> new Defined(
                        name,
                        Objects.requireNonNull(rows.byName().get(name)),
                        catalog.settings(image, name),
                        catalog.isOnStandby(image, name)));
    }

    @Override
    public LongUnaryOperator dueTimes(String cron, String zone) {
        return CronTimes.of(cron, zone);
    }
}
