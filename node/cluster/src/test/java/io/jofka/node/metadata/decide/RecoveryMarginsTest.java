package io.jofka.node.metadata.decide;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.RecoveryMargins;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecoveryMarginsTest {
    private static final EffectiveConfigs CONFIGS = new EffectiveConfigs(1, Map.of());

    private static MetadataImage withOneTopic() {
        MachineFixture cluster = new MachineFixture().nodes(3);
        accepted(cluster.create(cluster.topic("orders", 1, 1)));
        return cluster.image;
    }

    private static MetadataImage recover(MetadataImage image, int attempt) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        RecoveryMargins.applyMargins(image, CONFIGS, attempt)
                .forEach(record -> replay.replay(record, image.index(), image.term()));
        return replay.image();
    }

    @Test
    void anAttemptEndsAtTheSameMarginsWhicheverFilesItStartsFrom() {
        MetadataImage old = withOneTopic();
        MetadataImage once = recover(old, 1);
        int epoch = old.topic("orders").orElseThrow().partitions().getFirst().leaderEpoch();
        assertThat(RecoveryMargins.attempt(old), is(0));
        assertThat(RecoveryMargins.attempt(once), is(1));

        for (MetadataImage third : List.of(recover(old, 3), recover(once, 3), recover(recover(once, 2), 3))) {
            assertThat(RecoveryMargins.attempt(third), is(3));
            assertThat(RecoveryMargins.offsetGap(third, CONFIGS), is(90_000_000_000L));
            assertThat(third.nextProducerId(), is(old.nextProducerId() + 9_000_000_000L));
            assertThat(
                    third.topic("orders").orElseThrow().partitions().getFirst().leaderEpoch(), is(epoch + 90_000));
        }
    }
}
