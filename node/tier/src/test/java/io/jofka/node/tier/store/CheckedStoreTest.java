package io.jofka.node.tier.store;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.tier.machine.TierRules;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

final class CheckedStoreTest implements MetadataImages, TableAdmin {
    private static final Content BYTES = Content.of(new byte[3]);

    private final MachineFixture cluster = new MachineFixture(new TierRules()).nodes(2);
    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedStore shared = new SimulatedStore();
    private final List<String> events = new ArrayList<>();
    private final List<Runnable> beforeCommit = new ArrayList<>();
    private long storedRevision;

    @Override
    public ClusterImage current() {
        return cluster.image;
    }

    @Override
    public boolean await(long index, int timeoutMs) {
        return current().index() >= index;
    }

    @Override
    public void onChange(MetadataImages.Listener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<TopicAdmin.AdminResult<Long>> change(
            String table, long revision, Map<String, Optional<ByteString>> rows, int timeoutMs) {
        if (!beforeCommit.isEmpty()) {
            beforeCommit.removeFirst().run();
        }
        Outcome<Long> outcome = cluster.run(new MetadataCommand.ChangeTable(table, revision, rows));
        return CompletableFuture.completedFuture(
                new TopicAdmin.AdminResult<>(current().index(), List.of(outcome)));
    }

    private CheckedStore node(int id, ObjectStore store) {
        return new CheckedStore(
                store,
                StoreIdentity.ofTiering(true),
                new NodeContext(
                        id,
                        clock,
                        new SecureRandomSource(),
                        (type, _, _) -> events.add(type),
                        new SimpleMeterRegistry()),
                this,
                this,
                (_, _) -> storedRevision);
    }

    private static String failure(CompletableFuture<?> call) {
        return assertThrows(CompletionException.class, call::join).toString();
    }

    @Test
    void metadataThatWasOlderThanTheStoreChangesNothingUntilTheLossIsAccepted() throws Exception {
        node(1, shared).check();
        CheckedStore copy = node(1, shared);
        String consent = copy.generation() + "/cluster/accept-loss-3";
        for (long revision : new long[] {3, 0}) {
            storedRevision = revision;
            copy = node(1, shared);
            copy.check();
            assertThat(failure(copy.delete("a")), endsWith(consent));
            assertThat(failure(copy.put("a", BYTES)), containsString("older than the store"));
        }
        storedRevision = 3;
        shared.objects().put(consent, new byte[0]);
        clock.advanceMs(2_000);
        copy.check();
        assertThat(copy.isReady(), is(true));
    }

    @Test
    void theGenerationNeedsNoStoreAndWritesWaitForOne() throws Exception {
        CheckedStore node = node(1, shared);
        String generation = node.generation();
        CompletableFuture<Void> early = node.put("early", BYTES);
        assertThat(shared.calls(), empty());
        shared.fail(_ -> true);
        node.check();
        shared.heal();
        assertThat(failure(early), containsString(node.problem().orElseThrow()));
        clock.advanceMs(2_000);
        node.check();
        node.put("late", BYTES).join();
        assertThat(shared.objects().keySet(), contains(generation + "/marker-1", "late"));
        assertThat(events, contains("tier.unavailable", "tier.available"));
    }

    @Test
    void nodesThatStartTogetherAgreeOnTheGeneration() {
        CheckedStore first = node(1, shared);
        CheckedStore second = node(2, shared);
        beforeCommit.add(second::check);
        first.check();
        assertThat(List.of(first.isReady(), second.isReady()), contains(true, true));
        assertThat(shared.objects().keySet(), contains(endsWith("/marker-2")));
    }

    @Test
    void ofTwoUnsharedStoresThatBothGetAMarkerOnlyOneIsUsed() throws Exception {
        SimulatedStore other = new SimulatedStore();
        CheckedStore loser = node(1, other);
        CheckedStore winner = node(2, shared);
        loser.generation();
        beforeCommit.add(winner::check);
        loser.check();
        assertThat(winner.isReady(), is(true));
        for (var call : List.of(
                loser.put("a", BYTES),
                loser.get("a", 0, 1),
                loser.list("", ""),
                loser.directories(""),
                loser.delete("a"))) {
            assertThat(failure(call), containsString("mounted and shared"));
        }
        assertThat(other.objects().keySet(), empty());
    }

    @Test
    void aWriteToAFolderThatWasJustUnmountedFails() {
        CheckedStore node = node(1, shared);
        node.check();
        shared.objects().clear();
        assertThat(failure(node.put("a", BYTES)), containsString("marker-1"));
    }

    @Test
    void anObjectIsNotMissingBecauseItsFolderWasJustUnmounted() {
        CheckedStore node = node(1, shared);
        node.check();
        assertThat(failure(node.get("a", 0, 1)), containsString("NoSuchFileException"));
        shared.objects().clear();
        for (int read = 0; read < 3; read++) {
            assertThat(failure(node.get("a", 0, 1)), containsString("marker-1"));
        }
    }

    @Test
    void aStoreThatReturnsOtherBytesGetsNothing() {
        shared.fail(_ -> {
            shared.objects().replaceAll((_, bytes) -> new byte[bytes.length]);
            return false;
        });
        CheckedStore node = node(1, shared);
        node.check();
        assertThat(failure(node.put("a", BYTES)), containsString("other bytes"));
        assertThat(shared.objects().keySet(), empty());
    }
}
