package io.jofka.node.tier.read;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.broker.replica.Batches;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.TestObjects;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.SimulatedStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestChoiceTest {
    private static final String DIRECTORY = "old/t.1/0/";
    private static final RemoteLog NOTHING = new RemoteLog(DIRECTORY, 0, 0, RemoteLog.ManifestRef.NONE);

    private final SimulatedStore store = new SimulatedStore();
    private final List<RemoteLog> pointers = new ArrayList<>(List.of(NOTHING));

    /** Version n has n objects of one record each. */
    ManifestChoiceTest() {
        TestObjects log = new TestObjects(DIRECTORY);
        for (int offset = 0; offset < 4; offset++) {
            pointers.add(log.append(List.of(batch(offset)), List.of()));
        }
        store.objects().putAll(log.objects);
    }

    static ByteBuffer batch(long offset) {
        ByteBuffer batch = Batches.of(1_000, "value");
        return batch.putLong(batch.position(), offset);
    }

    private static String key(int version, boolean manifest) {
        return new ObjectKey(DIRECTORY, version, 0, version, manifest).toString();
    }

    private ManifestChoice.Choice choose(RemoteLog known) {
        return ManifestChoice.of(store, known).join();
    }

    private static String range(ManifestChoice.Choice choice) {
        return choice.log().logStart() + ".." + choice.log().remoteEnd();
    }

    private void damage(String key) {
        byte[] bytes = Objects.requireNonNull(store.objects().get(key));
        bytes[bytes.length - 10] ^= 1;
    }

    @Test
    void aStalePointerKeepsItsStartAndGetsTheNewestEnd() {
        store.objects().keySet().removeAll(Set.of(key(1, false), key(2, true)));
        var choice = choose(pointers.get(2).startingAt(1));
        assertThat(range(choice), is("1..4"));
        assertThat(choice.damage(), empty());
    }

    @Test
    void aListingThatLagsBehindThePointerLosesNothing() {
        NavigableMap<String, byte[]> unlisted = new TreeMap<>(store.objects().tailMap(key(2, false)));
        store.objects().keySet().removeAll(unlisted.keySet());
        store.fail(call -> {
            if (call.operation() == SimulatedStore.Operation.GET) {
                store.objects().putAll(unlisted);
            }
            return false;
        });
        var choice = choose(pointers.get(4));
        assertThat(range(choice), is("0..4"));
        assertThat(choice.damage(), empty());
    }

    @Test
    void anInterruptedUploadIsNoDamageButAMissingManifestIs() {
        store.objects().remove(key(4, true));
        assertThat(range(choose(NOTHING)), is("0..3"));
        assertThat(choose(NOTHING).damage(), empty());
        assertThat(choose(pointers.get(4)).damage(), contains(startsWith("Offsets 3 to 3")));
        store.objects().remove(key(3, true));
        assertThat(choose(NOTHING).damage(), contains(startsWith("The manifest of the newest objects")));
    }

    @ParameterizedTest
    @CsvSource({"1,1..4", "2,0..4", "4,0..3"})
    void aMissingObjectCostsOnlyItsOwnRecords(int version, String range) {
        store.objects().keySet().removeAll(Set.of(key(version, false), key(1, true), key(2, true), key(3, true)));
        var choice = choose(NOTHING);
        assertThat(range(choice), is(range));
        assertThat(choice.damage(), contains(startsWith("Offsets " + (version - 1) + " to " + (version - 1))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDamagedManifestOrLastTrailerLeavesAPrefix(boolean manifest) {
        damage(key(4, manifest));
        assertThat(range(choose(NOTHING)), is("0..3"));
        assertThat(choose(NOTHING).damage(), hasItem(containsString(key(4, manifest))));
    }

    @Test
    void missingObjectsOfAnEarlierGenerationAreReportedWithTheirFolder() {
        Manifest old = choose(NOTHING).manifest();
        ObjectKey key = new ObjectKey("new/t.01/0/", 5, 9, 1, true);
        byte[] framed = Frame.MANIFEST.encode(old);
        store.objects().clear();
        store.objects().put(key.toString(), framed);
        assertThat(
                choose(Manifests.pointer(key.directory(), 5, key.toString(), old, framed))
                        .damage(),
                contains(containsString(DIRECTORY)));
    }

    @Test
    void noFailedCallIsTakenForAMissingObject() {
        store.objects().remove(key(2, false));
        assertThat(range(choose(NOTHING)), is("0..4"));
        for (SimulatedStore.Call call : List.copyOf(store.calls())) {
            store.fail(call::equals);
            assertThat(call.toString(), ManifestChoice.of(store, NOTHING).isCompletedExceptionally(), is(true));
        }
    }

    @Test
    void recordsThatHaveAllExpiredLeaveTheirOffsetsUsed() {
        assertThat(range(choose(pointers.get(4).startingAt(9))), is("9..9"));
    }
}
