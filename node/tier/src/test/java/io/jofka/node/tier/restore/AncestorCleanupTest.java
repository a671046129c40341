package io.jofka.node.tier.restore;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.TestObjects;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.store.SimulatedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class AncestorCleanupTest {
    private static final UUID TOPIC = new UUID(1, 2);

    private final SimulatedStore store = new SimulatedStore();
    private final List<MetadataRecord> records = new ArrayList<>();
    private final AncestorCleanup cleanup = new AncestorCleanup(store, () -> ImageRecords.image(records, 1, 1));
    private final ObjectKey manifest = new ObjectKey("new/" + TOPIC + ".01/0/", 2, 9, 1, true);
    private final Set<String> all;

    AncestorCleanupTest() {
        TestObjects old = new TestObjects("old/" + TOPIC + ".1/0/");
        RemoteLog pointer = old.append(List.of(ManifestChoiceTest.batch(0)), List.of());
        store.objects().putAll(old.objects);
        RestoredLog restored = RestoredLog.of(ManifestChoice.of(store, pointer).join(), manifest, 0);
        store.objects().putAll(restored.objects());
        store.objects().put("older/foreign", new byte[1]);
        all = Set.copyOf(store.objects().keySet());
        records.add(OwnCluster.row(TierTables.STATE, TierTables.GENERATION, ByteString.copyFromUtf8("new")));
        records.add(OwnCluster.row(TierTables.STATE, TierTables.TOPIC + TOPIC, ByteString.copyFromUtf8("01")));
        records.add(OwnCluster.row(TierTables.POINTERS, "01/0", restored.log().encode()));
    }

    private void reach(Lineage.Stage stage) {
        records.add(
                OwnCluster.record(Lineage.newBuilder().putAncestors("old", 1).build(), stage));
    }

    @Test
    void nothingIsUnneededBeforeTheAdoption() {
        reach(Lineage.Stage.RESTORED);
        assertThat(cleanup.round(), is(false));
        assertThat(store.objects().keySet(), is(all));
    }

    @Test
    void whatNoManifestNamesIsDeletedOneRoundLater() {
        reach(Lineage.Stage.ADOPTED);
        assertThat(cleanup.round(), is(true));
        assertThat(store.objects().keySet(), is(all));
        assertThat(cleanup.round(), is(false));
        assertThat(store.objects().keySet(), contains(is(manifest.toString()), endsWith(".data"), is("older/foreign")));
    }

    @Test
    void aDamagedOrMissingManifestKeepsEverything() {
        reach(Lineage.Stage.ADOPTED);
        store.objects().put(manifest.toString(), new byte[20]);
        assertThat(cleanup.round(), is(false));
        store.objects().remove(manifest.toString());
        assertThat(cleanup.round(), is(false));
    }
}
