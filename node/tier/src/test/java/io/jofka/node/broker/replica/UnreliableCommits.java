package io.jofka.node.broker.replica;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.MetadataCommand.ChangeTable;
import io.jofka.node.metadata.MetadataCommand.CommitRemote;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.storage.Log;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A broker's commands to the controller. They are lost, late or repeated, and so are their responses. */
record UnreliableCommits(TierWorld tier, ReplicaBroker broker) implements RemoteCommits, TableAdmin {
    private static final long MS = ReplicaWorld.MS;
    private static final long TIMEOUT = 150 * MS;
    private static final long MAX_LATE = 1_000 * MS;

    @Override
    public CompletableFuture<List<Outcome<Long>>> commit(List<RemoteCommit> commits) {
        if (tier.bug == TierBug.DELETION_BEFORE_COMMIT) {
            commits.forEach(this::deletePreviousManifest);
        }
        CompletableFuture<List<Outcome<Long>>> response = expiring(Collections.nCopies(commits.size(), unknown()));
        Runnable arrive = () -> tier.world.controller.order(
                new CommitRemote(commits.stream().map(this::arriving).toList()), outcomes -> {
                    tier.trace(() -> "node " + broker.node().id + " commits " + commits + ": " + outcomes);
                    tier.reachedIf(
                            outcomes.getFirst() instanceof Outcome.Ok<Long>
                                    && response.getNow(List.of()).contains(unknown()),
                            TierPath.COMMIT_ACCEPTED_AFTER_TIMEOUT);
                    respond(response, outcomes);
                });
        boolean isLate = tier.commitFails();
        if (isLate || tier.commitFails()) {
            tier.late(tier.world.random.nextLong(MAX_LATE), arrive);
        }
        if (!isLate) {
            tier.world.send(broker.node().id, ReplicaWorld.CONTROLLER, arrive);
        }
        return response;
    }

    private RemoteCommit arriving(RemoteCommit commit) {
        TierHistory history = tier.histories.get(commit.partition().partition());
        int epoch = history.state().leaderEpoch();
        tier.reachedIf(commit.leaderEpoch() < epoch, TierPath.COMMIT_OF_FORMER_LEADER);
        tier.reachedIf(history.pointer().equals(Optional.of(commit.log())), TierPath.COMMIT_REPEATED);
        Log local = broker.log(history.partition);
        if (tier.bug == TierBug.LOCAL_START_AS_LOG_START && local != null) {
            return new RemoteCommit(
                    commit.partition(), commit.leaderEpoch(), commit.log().startingAt(local.logStartOffset()));
        }
        return tier.bug == TierBug.NO_EPOCH_CHECK ? new RemoteCommit(commit.partition(), epoch, commit.log()) : commit;
    }

    private void deletePreviousManifest(RemoteCommit commit) {
        TierTables.log(broker.current(), commit.partition())
                .map(RemoteLog::manifest)
                .filter(previous -> previous.version() < commit.log().manifest().version())
                .ifPresent(previous -> tier.late(20 * MS, () -> tier.objects.delete(previous.key())));
    }

    @Override
    public CompletableFuture<AdminResult<Long>> change(
            String table, long revision, Map<String, Optional<ByteString>> rows, int timeoutMs) {
        CompletableFuture<Outcome<Long>> response = expiring(unknown());
        tier.world.send(
                broker.node().id,
                ReplicaWorld.CONTROLLER,
                () -> tier.world.controller.order(
                        new ChangeTable(table, revision, rows), outcome -> respond(response, outcome)));
        return response.thenApply(outcome -> new AdminResult<>(broker.current().index(), List.of(outcome)));
    }

    private static Outcome<Long> unknown() {
        return Outcome.rejected(Fault.OUTCOME_UNKNOWN, "No response in time");
    }

    private <T> CompletableFuture<T> expiring(T afterTimeout) {
        CompletableFuture<T> response = new CompletableFuture<>();
        broker.schedule(TIMEOUT, () -> response.complete(afterTimeout));
        return response;
    }

    private <T> void respond(CompletableFuture<T> response, T value) {
        long index = tier.world.controller.image().index();
        if (!tier.commitFails()) {
            tier.world.send(ReplicaWorld.CONTROLLER, broker.node().id, () -> completeAt(index, response, value));
        }
    }

    /** As in a real node, a command completes only once the node's image has its effect. */
    private <T> void completeAt(long index, CompletableFuture<T> response, T value) {
        broker.schedule(tier.world.random.nextLong(10 * MS), () -> {
            if (broker.current().index() >= index) {
                response.complete(value);
            } else if (!response.isDone()) {
                completeAt(index, response, value);
            }
        });
    }
}
