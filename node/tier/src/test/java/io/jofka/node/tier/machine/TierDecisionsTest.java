package io.jofka.node.tier.machine;

import static io.jofka.node.metadata.decide.MachineFixture.accepted;
import static io.jofka.node.metadata.decide.MachineFixture.faultOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.MachineFixture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierDecisionsTest {
    private static final String ON = "remote.storage.enable=true";

    private final MachineFixture cluster = new MachineFixture(new TierRules()).nodes(1);
    private final TopicPartition partition = new TopicPartition(
            accepted(cluster.create(cluster.topic("t", Map.of("remote.storage.enable", "true"))))
                    .id(),
            0);

    TierDecisionsTest() {
        accepted(cluster.run(new MetadataCommand.ChangeTable(
                TierTables.STATE, 0, Map.of(TierTables.GENERATION, Optional.of(ByteString.copyFromUtf8("g"))))));
    }

    private Outcome<String> set(String settings) {
        List<ConfigOp> ops = Stream.of(settings.split(" ", -1))
                .map(setting -> setting.split("=", 2))
                .map(pair -> new ConfigOp(ConfigOp.Kind.SET, pair[0], pair[1]))
                .toList();
        return cluster.run(new MetadataCommand.AlterConfigs(
                        List.of(new MetadataCommand.ConfigChange(true, "t", ops, Optional.empty()))))
                .getFirst();
    }

    private RemoteLog log() {
        return TierTables.log(cluster.image, partition).orElseThrow();
    }

    private RemoteCommit upload(int epoch, long version, long end) {
        return new RemoteCommit(
                partition,
                epoch,
                new RemoteLog(log().directory(), 0, end, new RemoteLog.ManifestRef(version, "to " + end, 7, end, 0)));
    }

    private Outcome<Long> commit(RemoteCommit... commits) {
        return cluster.run(new MetadataCommand.CommitRemote(List.of(commits))).getLast();
    }

    @Test
    void aSettingFromBeforeTheStoreWaitsUntilItIsSetAgain() {
        accepted(set("retention.ms=5"));
        assertThat(TierTables.log(cluster.image, partition), is(Optional.empty()));
        accepted(set(ON));
        assertThat(log().manifest(), is(RemoteLog.ManifestRef.NONE));
    }

    @Test
    void onlyTheNextManifestOfTheCurrentLeaderIsCommitted() {
        set(ON);
        Optional<TopicImage> before = cluster.image.topic("t");
        assertThat(faultOf(commit(upload(1, 1, 10))), is(Fault.NOT_LEADER));
        assertThat(faultOf(commit(upload(0, 1, 10), upload(0, 1, 20))), is(Fault.PRECONDITION_FAILED));
        assertThat(faultOf(commit(upload(0, 3, 30))), is(Fault.PRECONDITION_FAILED));
        assertThat(faultOf(commit(upload(0, 2, 5))), is(Fault.PRECONDITION_FAILED));
        accepted(commit(upload(0, 1, 10)));
        assertThat(log(), is(upload(0, 1, 10).log()));
        assertThat(cluster.image.topic("t"), is(before));
    }

    @Test
    void anUploadDoesNotUndoADeletionThatOvertookIt() {
        set(ON);
        commit(RemoteCommit.start(partition, 0, log().directory(), 15));
        assertThat(accepted(commit(upload(0, 1, 10))), is(15L));
        assertThat(log().remoteEnd(), is(15L));
    }

    @Test
    void tieringThatIsTurnedOffAndOnGetsANewFolder() {
        set(ON);
        RemoteCommit repeated = upload(0, 1, 10);
        commit(repeated);
        String directory =
                TierTables.directory(cluster.image, partition.topicId()).orElseThrow();
        String off = "remote.storage.enable=false remote.log.delete.on.disable=true";
        assertThat(set(off).toString(), containsString("has the older ones only in the store"));
        accepted(set(off + " local.retention.ms=0"));
        set(ON);
        assertThat(faultOf(commit(repeated)), is(Fault.PRECONDITION_FAILED));
        assertThat(TierTables.keys(cluster.image, TierTables.RETIRED), contains(directory));
        assertThat(cluster.image.table(TierTables.POINTERS).rows(), anEmptyMap());
    }

    @ParameterizedTest
    @CsvSource({
        "cleanup.policy=compact, compacted",
        "remote.storage.enable=false, remote.log.delete.on.disable=true",
        "retention.ms=5 local.retention.ms=6, local.retention.ms (6) must not exceed retention.ms (5)",
        "retention.bytes=5 local.retention.bytes=-1, local.retention.bytes (unlimited)",
        "local.retention.ms=5 remote.copy.lag.ms=6, remote.copy.lag.ms (6)",
        "local.retention.ms=5 remote.log.copy.disable=true, must be -2"
    })
    void settingsThatContradictTieringChangeNothing(String settings, String reason) {
        set(ON);
        long index = cluster.image.index();
        assertThat(set(settings).toString(), containsString(reason));
        assertThat(cluster.image.index(), is(index));
    }
}
