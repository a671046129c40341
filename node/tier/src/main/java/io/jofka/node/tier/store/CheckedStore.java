package io.jofka.node.tier.store;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.store.ObjectStore.Content;
import io.jofka.node.tier.store.ObjectStore.Entry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * A store that can only be read until it has passed three checks. The probe shows that it returns what was written. The
 * marker, which one node writes and then names in the metadata, shows that all nodes have the same store. The
 * revision shows that the metadata is not older than the store.
 */
public final class CheckedStore implements ObjectStore {
    private static final System.Logger LOGGER = System.getLogger(CheckedStore.class.getName());
    private static final String OUTDATED_ROWS = "outdated/";
    private static final int COMMIT_MS = 10_000;
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ObjectStore store;
    private final StoreIdentity identity;
    private final String markerRow;
    private final boolean mounted;
    private final NodeContext node;
    private final MetadataImages images;
    private final TableAdmin tables;
    private final ToLongBiFunction<ObjectStore, String> storedRevision;
    private final CompletableFuture<Boolean> firstCheck = new CompletableFuture<>();
    private final AtomicBoolean needsProbe = new AtomicBoolean(true);
    private volatile Optional<String> problem = Optional.empty();

    /** Stays true while the store is merely unreachable. */
    private volatile boolean verified;

    private long checkedAt;

    public CheckedStore(
            ObjectStore store,
            StoreIdentity identity,
            NodeContext node,
            MetadataImages images,
            TableAdmin tables,
            ToLongBiFunction<ObjectStore, String> storedRevision) {
        this.store = store;
        this.identity = identity;
        this.markerRow = "marker" + identity.markerSuffix();
        this.mounted = identity.isMounted();
        this.node = node;
        this.images = images;
        this.tables = tables;
        this.storedRevision = storedRevision;
    }

    /** Why the last check failed. */
    public Optional<String> problem() {
        return problem;
    }

    public boolean isReady() {
        return verified && problem.isEmpty();
    }

    /** Commits the generation unless there is one. Blocks, but does not use the store. */
    public String generation() throws IOException, InterruptedException {
        return commitOnce(
                TierTables.GENERATION,
                StoreIdentity.anyGeneration(images.current())
                        .orElseGet(() -> node.random().nextUuid().toString()));
    }

    /** The name of the cluster's folder in this store, once a node has committed it. */
    public Optional<String> knownGeneration() {
        return row(TierTables.GENERATION);
    }

    /** Whether it is the right store, even if it cannot be written to now. */
    boolean isVerified() {
        return verified;
    }

    /** The keys of its rows that have this prefix, without it. */
    List<String> keys(String prefix) {
        return images
                .current()
                .table(identity.table())
                .rows()
                .subMap(prefix, prefix + Character.MAX_VALUE)
                .keySet()
                .stream()
                .map(key -> key.substring(prefix.length()))
                .toList();
    }

    /** Checks the store if that is due. Blocks; called by one thread. */
    public void check() {
        if (firstCheck.isDone()
                && node.clock().nanos() - checkedAt < (needsProbe.get() ? RETRY_NANOS : RECHECK_NANOS)) {
            return;
        }
        try {
            if (row(markerRow).isPresent()) {
                readMarker().join();
                if (!verified) {
                    requireCurrentMetadata(generation());
                }
            }
            if (needsProbe.getAndSet(false)) {
                verify(generation());
            }
            if (!isReady()) {
                report(System.Logger.Level.INFO, "tier.available", "can use the " + identity.noun());
            }
            verified = true;
            problem = Optional.empty();
        } catch (IOException | InterruptedException | CompletionException e) {
            String reason = String.valueOf(Throwables.getRootCause(e).getMessage());
            if (problem.isEmpty()) {
                report(
                        System.Logger.Level.WARNING,
                        "tier.unavailable",
                        "cannot use the " + identity.noun() + ": " + reason);
            }
            needsProbe.set(true);
            problem = Optional.of(reason);
        }
        checkedAt = node.clock().nanos();
        firstCheck.complete(true);
    }

    private void report(System.Logger.Level level, String type, String what) {
        String message = "Node " + node.nodeId() + " " + what;
        LOGGER.log(level, message);
        node.events().publish(type, message, Map.of("node", node.nodeId()));
    }

    /** Outdated metadata takes newer objects for orphans. The finding is committed, since the revision can catch up. */
    private void requireCurrentMetadata(String generation) throws IOException, InterruptedException {
        long stored = storedRevision.applyAsLong(store, generation);
        if (isBehind(stored) && !images.catchUp(COMMIT_MS)) {
            throw new IOException("The metadata of this node is out of date");
        }
        for (String revision : keys(OUTDATED_ROWS)) {
            requireLossAccepted(generation, revision);
        }
        if (isBehind(stored)) {
            requireLossAccepted(generation, commitOnce(OUTDATED_ROWS + stored, Long.toString(stored)));
        }
    }

    private boolean isBehind(long revision) {
        return images.current().table(TierTables.POINTERS).revision() < revision;
    }

    private void requireLossAccepted(String generation, String revision) throws IOException {
        String directory = generation + "/cluster/";
        String consent = directory + "accept-loss-" + revision;
        if (store.list(directory, directory + "accept").join().stream()
                .noneMatch(entry -> entry.key().equals(consent))) {
            throw new IOException("The data folders are older than the store. Restore from the store into empty data"
                    + " folders. To have the newer records deleted instead, create the object " + consent);
        }
    }

    private void verify(String generation) throws IOException, InterruptedException {
        // first, because some stores create a missing bucket with the first object
        store.directories("").join();
        String probe = generation + "/probe-" + node.nodeId();
        byte[] bytes = (probe + " checks that the store returns what was written\n").getBytes(StandardCharsets.UTF_8);
        store.put(probe, Content.of(bytes)).join();
        byte[] read = store.get(probe, 1, bytes.length - 2).join();
        boolean intact = Arrays.equals(read, Arrays.copyOfRange(bytes, 1, bytes.length - 1));
        if (!intact) {
            verified = false;
        }
        store.delete(probe).join();
        if (!intact) {
            throw new IOException("The store returned other bytes than were written to " + probe
                    + ". It must keep objects unchanged and support range requests");
        }
        String own = generation + "/marker-" + node.nodeId() + identity.markerSuffix();
        if (row(markerRow).isEmpty()) {
            store.put(own, Content.of(generation.getBytes(StandardCharsets.UTF_8)))
                    .join();
        }
        if (!commitOnce(markerRow, own).equals(own)) {
            store.delete(own).join();
        }
        readMarker().join();
    }

    private CompletableFuture<byte[]> readMarker() {
        String marker = row(markerRow).orElseThrow();
        return store.get(marker, 0, 1).exceptionallyCompose(failure -> {
            if (!(Throwables.getRootCause(failure) instanceof NoSuchFileException)) {
                return CompletableFuture.failedFuture(failure);
            }
            verified = false;
            return CompletableFuture.failedFuture(new IOException("The store does not have the cluster's marker "
                    + marker + ". All nodes need the same store in " + identity.settings() + "url"
                    + (mounted
                            ? ", and a folder must be mounted and shared"
                            : " and " + identity.settings() + "endpoint")));
        });
    }

    private Optional<String> row(String key) {
        return Optional.ofNullable(
                        images.current().table(identity.table()).rows().get(key))
                .map(ByteString::toStringUtf8);
    }

    /** Commits the row unless it exists, and returns its committed value. */
    String commitOnce(String key, String value) throws IOException, InterruptedException {
        while (true) {
            ClusterImage image = images.current();
            FeatureTable table = image.table(identity.table());
            if (table.rows().containsKey(key)) {
                return row(key).orElseThrow();
            }
            var response = tables.change(
                            identity.table(),
                            table.revision(),
                            Map.of(key, Optional.of(ByteString.copyFromUtf8(value))),
                            COMMIT_MS)
                    .join();
            if (response.outcomes().getFirst() instanceof Outcome.Rejected<Long> rejected
                    && rejected.fault() != Fault.PRECONDITION_FAILED) {
                throw new IOException("The " + key + " could not be committed: " + rejected.detail());
            }
            if (!images.await(Math.max(response.index(), image.index() + 1), COMMIT_MS)) {
                throw new IOException("The metadata of this node is out of date");
            }
        }
    }

    private <T> CompletableFuture<T> callIfVerified(Supplier<CompletableFuture<T>> call) {
        return firstCheck
                .thenCompose(_ -> verified
                        ? call.get()
                        : CompletableFuture.<T>failedFuture(
                                new IOException(problem.orElse("The store has failed a check"))))
                .thenCompose(result ->
                        mounted ? readMarker().thenApply(_ -> result) : CompletableFuture.completedFuture(result))
                .exceptionallyCompose(this::failed);
    }

    /** Reports the failed check while the store is unverified, so that a wrong store does not look like data loss. */
    private <T> CompletableFuture<T> failed(Throwable failure) {
        needsProbe.set(true);
        return CompletableFuture.failedFuture(
                problem.filter(_ -> !verified).<Throwable>map(IOException::new).orElse(failure));
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return callIfVerified(() -> store.put(key, content));
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        return store.get(key, from, length)
                .exceptionallyCompose(this::confirmFailure)
                .exceptionallyCompose(this::failed);
    }

    /** Every object is missing in a folder that was just unmounted. */
    private CompletableFuture<byte[]> confirmFailure(Throwable failure) {
        return mounted && row(markerRow).isPresent()
                ? readMarker().thenCompose(_ -> CompletableFuture.failedFuture(failure))
                : CompletableFuture.failedFuture(failure);
    }

    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        return callIfVerified(() -> store.list(directory, after));
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return callIfVerified(() -> store.directories(directory));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return callIfVerified(() -> store.delete(key));
    }
}
