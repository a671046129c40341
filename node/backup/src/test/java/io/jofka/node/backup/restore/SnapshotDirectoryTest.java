package io.jofka.node.backup.restore;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.backup.proto.LatestSnapshot;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.tier.StoredRevision;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.store.SimulatedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class SnapshotDirectoryTest {
    private final SimulatedStore store = new SimulatedStore();
    private final SnapshotDirectory directory = new SnapshotDirectory(store, "g");
    private final List<String> damage = new ArrayList<>();

    SnapshotDirectoryTest() {
        for (int topics = 1; topics <= 5; topics++) {
            byte[] bytes = SnapshotDirectory.METADATA
                    .frame()
                    .encode(SavedMetadata.newBuilder().setTopics(topics).build());
            store.objects().put(String.format(Locale.ROOT, "g/cluster/%015d-ab.metadata", 998 + topics), bytes);
        }
        store.objects()
                .put(
                        "g/cluster/latest-metadata",
                        new Frame<>(0x4A544C54, LatestSnapshot.parser())
                                .encode(LatestSnapshot.newBuilder()
                                        .setTimeMs(1_003)
                                        .build()));
    }

    private int topics() {
        return directory
                .read(SnapshotDirectory.METADATA, damage::add)
                .orElseThrow()
                .getTopics();
    }

    private String newest() {
        return directory.entries("").getFirst().key();
    }

    @Test
    void aMissingNewestSnapshotIsReported() {
        store.objects().remove(directory.entries("").getLast().key());
        assertThat(topics(), is(5));
        assertThat(damage, hasSize(0));
        store.objects().remove(newest());
        assertThat(topics(), is(4));
        assertThat(
                damage,
                is(List.of("The newest snapshot of the metadata, saved at 1970-01-01T00:00:01.003Z, is missing.")));
    }

    @Test
    void theRevisionIsNoSnapshot() {
        new StoredRevision(store, "g").save(7);
        assertThat(new StoredRevision(store, "g").read(), is(7L));
        assertThat(directory.entries(""), hasSize(5));
    }

    @Test
    void theOneBeforeStandsInForADamagedOne() {
        store.objects().put(newest(), new byte[20]);
        assertThat(topics(), is(4));
        assertThat(damage, hasSize(1));
    }

    @Test
    void noneStandsInForAnUnreachableOne() {
        String key = newest();
        store.fail(call -> call.key().equals(key));
        assertThrows(CompletionException.class, this::topics);
    }
}
