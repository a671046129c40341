package io.jofka.node.controller.runtime;

import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.QuorumView;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.storage.snapshot.H2Images;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Converts the quorum state of the metadata log to the types used by the APIs. Thread-safe. */
record LocalQuorumAdmin(
        MetadataLog log,
        ControllerLoop loop,
        LocalMetadataImages images,
        H2Images stored,
        LocalQuorum here,
        QuorumClient client,
        ClientChanges changes)
        implements QuorumAdmin {
    @Override
    public Status status() {
        QuorumView view = isIsolated() ? log.status().withoutLeader() : log.status();
        return new Status(
                view.nodeId(),
                role(view),
                here.of(view),
                view.logEndOffset(),
                images.image().index(),
                view.checkpoint().map(this::snapshot));
    }

    /** Needed because the engine keeps reporting a dead leader until a new one is elected. */
    private boolean isIsolated() {
        return images.contact() == MetadataImages.ControllerContact.LOST;
    }

    private static String role(QuorumView view) {
        if (view.leader() == view.nodeId()) {
            return "leader";
        }
        return view.leader() < 0 ? "candidate" : "follower";
    }

    @Override
    public Controllers controllers() {
        return client.controllers();
    }

    @Override
    public RaftSummary raftSummary() {
        MetadataLog.RaftState state = log.raftState();
        String role = state.role().name().toLowerCase(Locale.ROOT);
        return new RaftSummary(
                state.term(),
                isIsolated() ? -1 : state.leader(),
                state.votedFor(),
                role,
                state.logEndOffset(),
                state.committedOffset());
    }

    @Override
    public CompletableFuture<Quorum> quorum() {
        return client.quorum();
    }

    @Override
    public CompletableFuture<ChangeResult> transfer(int node, int timeoutMs) {
        return changes.change(
                new AuditEntries.Item("transferControllerLeadership", "node " + node, ""),
                () -> client.transfer(node, timeoutMs));
    }

    @Override
    public CompletableFuture<ChangeResult> setVoter(int node, boolean votes, boolean dryRun) {
        return dryRun
                ? client.setVoter(node, votes, true)
                : changes.change(
                        new AuditEntries.Item(votes ? "addVoter" : "removeVoter", "node " + node, ""),
                        () -> client.setVoter(node, votes, false));
    }

    @Override
    public List<Snapshot> snapshots() {
        List<Snapshot> all = new ArrayList<>();
        Optional<Snapshot> newest = log.status().checkpoint().map(this::snapshot);
        newest.ifPresent(all::add);
        for (H2Images.Stored image : stored.stored()) {
            if (newest.map(known -> known.index() != image.index()).orElse(true)) {
                all.add(new Snapshot(
                        image.index(), image.term(), stored.sizeBytes(image), "h2", stored.writtenAtMs(image)));
            }
        }
        all.sort(Comparator.comparingLong(Snapshot::index).reversed());
        return all;
    }

    private Snapshot snapshot(QuorumView.Checkpoint checkpoint) {
        Optional<H2Images.Stored> image = stored.find(checkpoint.index(), checkpoint.term());
        return new Snapshot(
                checkpoint.index(),
                checkpoint.term(),
                checkpoint.sizeBytes(),
                image.isPresent() ? "checkpoint+h2" : "checkpoint",
                image.map(stored::writtenAtMs).orElse(-1L));
    }

    @Override
    public CompletableFuture<Long> snapshot() {
        return loop.snapshot();
    }
}
