package io.jofka.node.tier.restore;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.SimulatedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class SnapshotFolderTest {
    private final SimulatedStore store = new SimulatedStore();
    private final SnapshotFolder folder = new SnapshotFolder(store, "g");
    private final List<String> damage = new ArrayList<>();

    SnapshotFolderTest() {
        for (int topics = 1; topics <= 5; topics++) {
            byte[] bytes = SnapshotFolder.METADATA
                    .frame()
                    .encode(SavedMetadata.newBuilder().setTopics(topics).build());
            folder.write(SnapshotFolder.METADATA, ObjectStore.Content.of(bytes), 1_000 - topics, -topics);
        }
    }

    private int topics() {
        return folder.read(SnapshotFolder.METADATA, damage::add)
                .orElseThrow()
                .content()
                .getTopics();
    }

    private String newest() {
        return folder.entries("").getFirst().key();
    }

    @Test
    void aMissingNewestSnapshotIsReported() {
        store.objects().remove(folder.entries("").getLast().key());
        assertThat(topics(), is(5));
        assertThat(damage, hasSize(0));
        store.objects().remove(newest());
        assertThat(topics(), is(4));
        assertThat(
                damage,
                is(List.of("The newest snapshot of the metadata, saved at 1970-01-01T00:00:01.003Z, is missing.")));
    }

    @Test
    void anAdoptedGenerationLosesItsMarkerAndSnapshotsAtOnce() {
        String data = folder.generation() + "/topic.1/0/a.data";
        store.objects().put(data, new byte[1]);
        store.objects().put(folder.generation() + "/marker-2", new byte[1]);
        folder.retire();
        assertThat(store.objects().keySet(), is(Set.of(data)));
    }

    @Test
    void aLeaseHoldsUntilItsEndOrWhileItIsDamaged() {
        assertThat(folder.isLeased(0), is(false));
        folder.renewLease(5_000, 7);
        assertThat(Recovery.storedRevision(store, folder.generation()), is(7L));
        assertThat(folder.isLeased(4_999), is(true));
        assertThat(folder.isLeased(5_000), is(false));
        assertThat(folder.entries(""), hasSize(3));
        store.objects().put(store.objects().lastKey(), new byte[20]);
        assertThat(folder.isLeased(5_000), is(true));
    }

    @Test
    void theLastThreeStayAlthoughTheClockGoesBack() {
        assertThat(folder.entries(""), hasSize(3));
        assertThat(topics(), is(5));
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
