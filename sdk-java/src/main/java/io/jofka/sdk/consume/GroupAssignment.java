package io.jofka.sdk.consume;

import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Membership;
import io.jofka.api.model.TopicPartitions;
import io.jofka.sdk.consume.ReadSettings.Reset;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Threads;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The partitions that a group assigns to this member. Revoked partitions are released after the listener has returned.
 * Joining and releasing run in the background, so that a poll keeps to its time while no node responds.
 */
public final class GroupAssignment implements PartitionAssignment {
    /** For so long, a poll waits for a join that nodes respond to: programs seek after a first, short poll. */
    private static final long JOIN_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Nodes nodes;
    private final Fetcher fetcher;
    private final MemberSettings settings;
    private final AssignmentListener listener;
    private final GroupMember member;
    private final ClientMetrics metrics;
    private final Set<PartitionName> owned = new HashSet<>();
    /** The last response that {@link #assign} has applied. */
    private @Nullable Membership applied;

    private final RateLimitedLog warnings = new RateLimitedLog();
    /** The join or release that is running, or whose result {@link #prepare} has yet to see. */
    private @Nullable CompletableFuture<Void> call;

    private boolean isJoining;
    private long joinStartNanos;

    public GroupAssignment(
            Nodes nodes, Fetcher fetcher, MemberSettings settings, AssignmentListener listener, ClientMetrics metrics) {
        this.nodes = nodes;
        this.fetcher = fetcher;
        this.settings = settings;
        this.listener = listener;
        this.member = new GroupMember(nodes, settings, fetcher::wakeUp);
        this.metrics = metrics;
    }

    @Override
    public boolean prepare() {
        member.resetPollTimer();
        if (!hasCallEnded()) {
            return false;
        }
        Membership membership = member.latest();
        if (membership == null) {
            lose();
            joinStartNanos = isJoining ? joinStartNanos : System.nanoTime();
            isJoining = true;
            start(member::join);
            return false;
        }
        isJoining = false;
        if (revoke(membership) || member.mustRelease()) {
            start(() -> member.confirmRevocation(Objects.requireNonNullElse(membership.revoked(), List.of())));
            return false;
        }
        if (!membership.equals(applied)) {
            assign(membership);
            applied = membership;
        }
        Set<PartitionName> restarted = fetcher.withBuffer(FetchBuffer::takeRecreated);
        if (!restarted.isEmpty()) {
            // no offset of the earlier topic may be committed or sought in the new one
            listener.lost(restarted);
            listener.assigned(restarted);
        }
        return true;
    }

    /** Throws the failure of the call, once. */
    private boolean hasCallEnded() {
        CompletableFuture<Void> running = call;
        if (running == null) {
            return true;
        }
        if (!running.isDone()) {
            nodes.outage().ifPresent(why -> warnings.warn("Group '" + settings.group() + "' waits for a node. " + why));
            return false;
        }
        call = null;
        try {
            running.join();
            return true;
        } catch (CompletionException failed) {
            joinStartNanos -= JOIN_WAIT_NANOS;
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored")
    private void start(Runnable request) {
        call = CompletableFuture.runAsync(request, Threads.platformExecutor("jofka-group"));
        call.whenComplete((done, failed) -> fetcher.wakeUp());
    }

    @Override
    public boolean isJoining() {
        return isJoining
                && System.nanoTime() - joinStartNanos < JOIN_WAIT_NANOS
                && nodes.outage().isEmpty();
    }

    @Override
    public long waitUntil(long endNanos) {
        long checkNanos = System.nanoTime() + CHECK_NANOS;
        return call != null && (isJoining() || checkNanos - endNanos < 0) ? checkNanos : endNanos;
    }

    private void lose() {
        if (!owned.isEmpty()) {
            Set<PartitionName> lost = Set.copyOf(owned);
            drop(lost);
            listener.lost(lost);
        }
    }

    /** Releases partitions that are no longer assigned. Returns whether there were any. */
    private boolean revoke(Membership membership) {
        Set<PartitionName> revoked = new HashSet<>(owned);
        revoked.removeAll(partitions(membership.assignment()));
        if (revoked.isEmpty()) {
            return false;
        }
        listener.revoked(Set.copyOf(revoked));
        drop(revoked);
        return true;
    }

    private void drop(Set<PartitionName> partitions) {
        metrics.count(Meter.REBALANCES, 1);
        applied = null;
        owned.removeAll(partitions);
        fetcher.run(buffer -> partitions.forEach(buffer::remove));
    }

    private void assign(Membership membership) {
        Map<PartitionName, Long> positions = new HashMap<>();
        List<FetchPosition> positionList = membership.positions();
        if (positionList != null) {
            positionList.forEach(at -> positions.put(new PartitionName(at.topic(), at.partition()), at.offset()));
        }
        Set<PartitionName> added = partitions(membership.assignment());
        added.removeAll(owned);
        if (settings.reset() != Reset.NONE) {
            // if the start offset of a partition is not known yet, the next heartbeat tries again
            added.retainAll(positions.keySet());
        } else if (!positions.keySet().containsAll(added)) {
            CommittedPositions stored = CommittedPositions.of(nodes, settings.group());
            added.removeAll(stored.pending());
            stored.offsets().forEach(positions::putIfAbsent);
        }
        if (added.isEmpty()) {
            return;
        }
        metrics.count(Meter.REBALANCES, 1);
        owned.addAll(added);
        fetcher.run(buffer -> {
            for (PartitionName partition : added) {
                Long at = positions.get(partition);
                buffer.add(partition, at == null ? 0 : at);
                if (at == null) {
                    buffer.reject(
                            partition,
                            new DataException(
                                    "Partition " + partition.partition() + " of topic '" + partition.topic()
                                            + "' has no committed offset. Seek first.",
                                    null));
                }
            }
        });
        listener.assigned(Set.copyOf(added));
    }

    static Set<PartitionName> partitions(List<TopicPartitions> assignment) {
        Set<PartitionName> partitions = new HashSet<>();
        for (TopicPartitions topic : assignment) {
            topic.partitions().forEach(partition -> partitions.add(new PartitionName(topic.topic(), partition)));
        }
        return partitions;
    }

    @Override
    public void commit(List<FetchPosition> offsets) {
        if (!offsets.isEmpty()) {
            member.commit(offsets);
        }
    }

    @Override
    public void commit(List<FetchPosition> offsets, Consumer<Map<String, Object>> transaction) {
        member.commit(offsets, transaction);
    }

    /** Notifies the listener while the partitions still belong to this member, as Kafka's consumer does. */
    @Override
    public void close() {
        try {
            if (member.latest() == null) {
                lose();
            } else if (!owned.isEmpty()) {
                listener.revoked(Set.copyOf(owned));
            }
        } finally {
            member.closeAndLeave();
        }
    }
}
