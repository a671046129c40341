package io.jofka.node.tier.store;

import com.google.common.base.Throwables;
import io.jofka.node.common.NodeContext;
import io.jofka.node.tier.store.ObjectStore.Content;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * A store that only one process of each node can change, which a lease object names. Another process writes a new text to a
 * challenge object, and takes the lease over unless the lease changes within three periods. If it does, that process belongs to a
 * copy of the cluster. The holder reads both objects once a period, and writes only to answer a challenge, so that neither a
 * full store nor one that keeps every version of an object ends its lease.
 */
public final class LeasedStore extends ForwardingStore {
    private static final System.Logger LOG = System.getLogger(LeasedStore.class.getName());
    private static final String COPY_ROWS = "copy/";
    private static final int LEASE_PERIODS = 3;
    private static final int MAX_BYTES = 200;

    private final CheckedStore store;
    private final NodeContext node;
    private final long periodNanos;
    private final String owner;
    private volatile CompletableFuture<Boolean> permission = new CompletableFuture<>();
    private volatile Optional<String> problem = Optional.empty();
    private volatile long renewedNanos;
    private String seen = "";
    private long seenNanos;
    private int seenVersions;

    public LeasedStore(CheckedStore store, NodeContext node, long periodMs) {
        super(store);
        this.store = store;
        this.node = node;
        this.periodNanos = TimeUnit.MILLISECONDS.toNanos(periodMs);
        this.owner = node.random().nextUuid().toString();
    }

    public boolean isReady() {
        return store.isReady() && isHeld() && problem.isEmpty();
    }

    public Optional<String> generation() {
        return store.knownGeneration();
    }

    public Optional<String> problem() {
        return store.problem().or(() -> problem);
    }

    /** Whether this node may delete objects, as it may in a full store. */
    public boolean isHeld() {
        return permission.getNow(false);
    }

    /** Takes, renews or watches the lease if that is due. Blocks; called by one thread. */
    public void check() {
        long nowNanos = node.clock().nanos();
        if (isHeld() && nowNanos - renewedNanos < periodNanos) {
            return;
        }
        try {
            if (isHeld() ? store.isVerified() : store.isReady()) {
                requireNotClone();
                renewOrWatch(nowNanos);
                problem = Optional.empty();
            } else if (store.problem().isPresent()) {
                permission.complete(false);
            }
        } catch (IOException | InterruptedException | CompletionException e) {
            String reason = String.valueOf(Throwables.getRootCause(e).getMessage());
            if (problem.isEmpty()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Node " + node.nodeId() + " has no lease in the object store: " + reason);
            }
            problem = Optional.of(reason);
            permission.complete(false);
        }
    }

    private void renewOrWatch(long nowNanos) throws IOException, InterruptedException {
        Optional<String> lease = read(key());
        String found = lease.orElse(owner);
        if (!found.startsWith(owner)) {
            if (permission.isDone()) {
                permission = new CompletableFuture<>();
            }
            if (!found.equals(seen)) {
                write(challengeKey(), owner + " " + nowNanos);
                seen = found;
                seenNanos = node.clock().nanos();
                // one change may be the last request of a process that was killed
                if (++seenVersions > 2) {
                    store.commitOnce(COPY_ROWS + node.random().nextUuid(), "");
                    seenVersions = 0;
                    requireNotClone();
                }
            }
            if (nowNanos - seenNanos < LEASE_PERIODS * periodNanos) {
                return;
            }
        }
        Optional<String> challenge = read(challengeKey());
        if (challenge.isEmpty()) {
            // each read of a missing object would make the store write a probe
            write(challengeKey(), owner);
        }
        String answer = owner + " " + challenge.orElse(owner);
        if (!lease.equals(Optional.of(answer))) {
            write(key(), answer);
        }
        seen = "";
        seenVersions = 0;
        renewedNanos = nowNanos;
        setWritable(true);
    }

    private void setWritable(boolean mayWrite) {
        permission.complete(mayWrite);
        permission = CompletableFuture.completedFuture(mayWrite);
    }

    /** Throws if the metadata marks this cluster as a clone, which must not take over while the original restarts. */
    private void requireNotClone() throws IOException {
        for (String finding : store.keys(COPY_ROWS)) {
            String consent = directory() + "accept-loss-" + finding;
            if (!new VerifiedReads(store).sizes(directory()).containsKey(consent)) {
                setWritable(false);
                throw new IOException(
                        "This cluster is a copy of one that was running with the same store, so it neither writes nor deletes there."
                                + " For an independent copy, restore a backup. If the original is gone for good, create the object "
                                + consent);
            }
        }
    }

    private Optional<String> read(String key) {
        return new VerifiedReads(store)
                .read(key, 0, MAX_BYTES, bytes -> new String(bytes, StandardCharsets.UTF_8), _ -> {})
                .join();
    }

    private void write(String key, String text) {
        store.put(key, Content.of(text.getBytes(StandardCharsets.UTF_8))).join();
    }

    private String directory() {
        return generation().orElseThrow() + "/cluster/";
    }

    private String key() {
        return directory() + "writer-" + node.nodeId();
    }

    private String challengeKey() {
        return directory() + "challenge-" + node.nodeId();
    }

    /** Deletes the lease, so that the next start need not wait for it to expire. Call it after the last {@link #check}. */
    public void release() {
        if (isReady()) {
            CompletableFuture<Void> deleted = delete(key());
            setWritable(false);
            var _ = deleted.orTimeout(2, TimeUnit.SECONDS)
                    .handle((_, failure) -> failure == null)
                    .join();
        }
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return permission.thenCompose(mayWrite -> mayWrite ? store.put(key, content) : rejected());
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return permission.thenCompose(
                mayWrite -> mayWrite && node.clock().nanos() - renewedNanos < LEASE_PERIODS * periodNanos
                        ? store.delete(key)
                        : rejected());
    }

    private CompletableFuture<Void> rejected() {
        return CompletableFuture.failedFuture(new IOException(problem().orElse("The lease of this node has expired")));
    }
}
