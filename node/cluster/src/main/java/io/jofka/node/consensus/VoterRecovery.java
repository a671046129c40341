package io.jofka.node.consensus;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks all other voters about the cluster's history. A voter with an empty folder may have acknowledged records and
 * voted before its disk was lost. It may vote again only if no voter has a history, or once it has the whole log of a
 * leader whose term is at least the latest one known to any other voter (see docs/internals/decisions/0012-wiped-voters.md). Not
 * thread-safe.
 */
final class VoterRecovery {
    private static final System.Logger LOGGER = System.getLogger(VoterRecovery.class.getName());
    private static final int REQUEST_MS = 1_000;
    private static final int PAUSE_MS = 100;
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final int self;
    private final List<Integer> others;
    private final boolean votersMayChange;
    private final Network net;
    private final Clock clock;
    private final BooleanSupplier closed;
    private final Map<Integer, VoterHistory> histories = new HashMap<>();

    /** The conclusion from all answers. */
    sealed interface Outcome {
        /**
         * No voter has a history. Votes may have been cast up to this term, even by this node before it lost its disk.
         */
        record FirstStart(int term) implements Outcome {}

        /** Catch up with a leader of this term or a later one. */
        record Lost(int term) implements Outcome {}

        /** If voters may change: follow until this node is added as a voter. */
        record Guest() implements Outcome {}

        record Closed() implements Outcome {}
    }

    VoterRecovery(RaftConfig config, Network net, Clock clock, BooleanSupplier closed) {
        this.self = config.nodeId();
        this.others = config.otherVoters();
        this.votersMayChange = config.votersMayChange();
        this.net = net;
        this.clock = clock;
        this.closed = closed;
    }

    /**
     * Blocks until the answers of the other voters allow a conclusion. {@code lost} if this node is known to have lost
     * its history.
     */
    Outcome await(boolean lost) {
        long loggedNanos = clock.nanos();
        while (!closed.getAsBoolean()) {
            request(others);
            if (votersMayChange
                    && (lost || histories.values().stream().anyMatch(one -> one.past() != VoterHistory.Past.NONE))) {
                return new Outcome.Guest();
            }
            Optional<Outcome> outcome = conclude(self, others.size(), histories.values(), lost);
            if (outcome.isPresent()) {
                return outcome.get();
            }
            if (clock.nanos() - loggedNanos > LOG_NANOS) {
                loggedNanos = clock.nanos();
                LOGGER.log(
                        System.Logger.Level.INFO,
                        "this voter has an empty metadata folder and is waiting for all other voters, {0}; responses so"
                                + " far: {1}",
                        others,
                        histories);
            }
            pause();
        }
        return new Outcome.Closed();
    }

    /**
     * Draws a conclusion from the answers. Empty while a required answer is missing, or while a voter still considers
     * this node the leader it was before the loss: the engine fails if it is told that it leads a term it does not
     * know.
     */
    static Optional<Outcome> conclude(int self, int others, Collection<VoterHistory> histories, boolean lost) {
        if (histories.size() < others) {
            return Optional.empty();
        }
        int term = histories.stream().mapToInt(VoterHistory::term).max().orElse(0);
        if (!lost && histories.stream().allMatch(history -> history.past() == VoterHistory.Past.NONE)) {
            return Optional.of(new Outcome.FirstStart(term));
        }
        return histories.stream()
                        .anyMatch(history -> history.past() == VoterHistory.Past.LOST || history.leader() == self)
                ? Optional.empty()
                : Optional.of(new Outcome.Lost(term));
    }

    private void request(List<Integer> nodes) {
        Map<Integer, CompletableFuture<byte[]>> calls = new HashMap<>();
        for (int node : nodes) {
            calls.put(node, net.call(node, Network.Call.STANDING, new byte[0], REQUEST_MS));
        }
        calls.forEach((node, call) -> {
            try {
                histories.put(node, VoterHistory.of(call.get()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | IllegalArgumentException e) {
                histories.remove(node);
            }
        });
    }

    /**
     * Waits until the engine, as an observer, has the whole log of a leader of this term or a later one; false if
     * closed.
     */
    boolean awaitCaughtUp(int term, Supplier<@Nullable RaftEngine> engine) {
        CatchUpTarget catchUp = new CatchUpTarget(term);
        while (!closed.getAsBoolean()) {
            // the engine may have been restarted since it began to follow
            RaftEngine running = engine.get();
            if (running != null) {
                if (catchUp.isDone(running.replica())) {
                    return true;
                }
                catchUp.leaderToQuery(running.replica()).ifPresent(leader -> {
                    histories.clear();
                    request(List.of(leader));
                    histories.forEach(catchUp::update);
                });
            }
            pause();
        }
        return false;
    }

    private static void pause() {
        java.util.concurrent.locks.LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
}
