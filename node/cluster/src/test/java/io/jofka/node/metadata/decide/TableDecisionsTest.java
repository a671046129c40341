package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.codec.ImageTables;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.storage.disk.NioDisk;
import io.jofka.node.storage.snapshot.H2Images;
import io.jofka.node.storage.snapshot.ImageDatabase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TableDecisionsTest {
    private static final Optional<ByteString> VALUE = Optional.of(ByteString.copyFrom(new byte[] {0, -1}));

    private final MachineFixture cluster = new MachineFixture().nodes(1);

    private Outcome<Long> change(String table, long revision, Map<String, Optional<ByteString>> rows) {
        return cluster.run(new ChangeTable(table, revision, rows));
    }

    @ParameterizedTest
    @ValueSource(strings = {TierTables.STATE, FeatureTable.LINKS})
    void aControllerWithoutTheRulesOfATableDecidesNothingThatTheyCouldAffect(String table) {
        assertThrows(IllegalStateException.class, () -> change(table, 0, Map.of("a", VALUE)));
        cluster.replay(new MetadataRecord.TableChange(table, 1, Map.of("a", VALUE)));
        var failure = assertThrows(IllegalStateException.class, () -> cluster.create(cluster.topic("t", 1, 1)));
        assertThat(failure.getMessage(), is("This controller lacks the rules of the table '" + table + "'"));
    }

    @Test
    void aCommandThatNoFeatureDecidesIsAnError() {
        var restore = new MetadataCommand.Restore(0, List.of());
        var failure = assertThrows(IllegalStateException.class, () -> cluster.run(restore));
        assertThat(failure.getMessage(), is("No feature of this controller decides Restore 0"));
    }

    @Test
    void aChangeOfAnOutdatedRevisionChangesNothing() {
        assertThat(change("t", 0, Map.of("a", VALUE)), is(new Outcome.Ok<>(1L)));
        assertThat(MachineFixture.faultOf(change("t", 0, Map.of("b", VALUE))), is(Fault.PRECONDITION_FAILED));
        assertThat(cluster.image.table("t").rows().keySet(), contains("a"));
        assertThat(cluster.image.table("other"), is(FeatureTable.EMPTY));
    }

    @Test
    void schemasLeaveTheOtherTablesTheirRoom() {
        Optional<ByteString> large = Optional.of(ByteString.copyFrom(new byte[2 << 20]));
        for (long revision = 0; revision < 33; revision++) {
            MachineFixture.accepted(change(FeatureTable.SCHEMAS, revision, Map.of("row" + revision, large)));
        }
        assertThat(change("other", 0, Map.of("a", VALUE)), is(new Outcome.Ok<>(1L)));
    }

    @Test
    void tablesAreLimitedInBytesButCanAlwaysShrink() {
        Optional<ByteString> large = Optional.of(ByteString.copyFrom(new byte[1_000_000]));
        assertThat(MachineFixture.faultOf(change("t", 0, Map.of("a", large, "b", large))), is(Fault.POLICY_VIOLATION));
        long revision = 0;
        while (change("t", revision, Map.of("row" + revision, large)) instanceof Outcome.Ok<Long>(Long next)) {
            revision = next;
        }
        assertThat(revision, is(TableDecisions.MAX_BYTES / 1_000_000));
        assertThat(MachineFixture.faultOf(change("other", 0, Map.of("a", large))), is(Fault.POLICY_VIOLATION));
        change("t", revision, Map.of("row0", Optional.empty()));
        assertThat(change("other", 0, Map.of("a", large)), is(new Outcome.Ok<>(1L)));
    }

    @Test
    void rowsAndRevisionsSurviveTheLogAndBothKindsOfSnapshot(@TempDir Path directory) throws Exception {
        change("t", 0, Map.of("a", VALUE, "", Optional.of(ByteString.EMPTY), "gone", VALUE));
        change("t", 1, Map.of("gone", Optional.empty()));
        change("emptied", 0, Map.of("a", Optional.empty()));
        H2Images images = new H2Images(directory, new NioDisk());
        try (ImageDatabase database =
                images.open(images.write(ImageTables.header(cluster.image), ImageTables.tables(cluster.image)))) {
            for (MetadataImage read : List.of(
                    decoded(cluster.log), decoded(ImageRecords.of(cluster.image)), ImageTables.read(database))) {
                assertThat(read.tables(), is(cluster.image.tables()));
            }
        }
    }

    private static MetadataImage decoded(List<MetadataRecord> records) {
        return ImageRecords.image(
                records.stream()
                        .map(record -> RecordCodec.record(RecordCodec.bytes(record)))
                        .toList(),
                9,
                1);
    }
}
