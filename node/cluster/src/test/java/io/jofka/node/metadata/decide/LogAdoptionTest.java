package io.jofka.node.metadata.decide;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LogAdoptionTest {
    private final MachineFixture cluster = new MachineFixture().nodes(3);

    private TopicImage recoverWithOneTopic() {
        accepted(cluster.create(cluster.topic("orders", 1, 1)));
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        RecoveryMargins.applyMargins(cluster.image, new EffectiveConfigs(1, Map.of()), 1)
                .forEach(record -> replay.replay(record, cluster.image.index(), cluster.image.term()));
        cluster.image = replay.image();
        return cluster.image.topic("orders").orElseThrow();
    }

    @Test
    void movedAndAddedPartitionsBecomeCandidatesOnce() {
        TopicImage before = recoverWithOneTopic();
        int first = before.partitions().getFirst().replicas().getFirst();
        int other = first % 3 + 1;
        var command = new MetadataCommand.AdoptLogs(
                other, List.of(new TopicPartition(before.id(), 2), new TopicPartition(before.id(), 0)));

        assertThat(accepted(cluster.run(command)), is(2L));
        assertThat(accepted(cluster.run(command)), is(0L));

        List<PartitionImage> after = cluster.image.topic("orders").orElseThrow().partitions();
        assertThat(
                after.stream().map(PartitionImage::replicas).toList(),
                is(List.of(List.of(first, other), List.of(other), List.of(other))));
        assertThat(after.stream().map(PartitionImage::leader).toList(), everyItem(is(-1)));
    }

    @Test
    void outdatedSettingsDeleteNothing() {
        recoverWithOneTopic();

        TopicSettings settings = new EffectiveConfigs(1, Map.of())
                .settings(cluster.image, Map.of("retention.ms", "1", "retention.bytes", "1"));

        assertThat(List.of(settings.retentionMs(), settings.retentionBytes()), everyItem(is(-1L)));
        assertThat(
                settings.minCompactionLagMs(),
                greaterThan(Duration.ofDays(100_000).toMillis()));
    }
}
