package io.jofka.sdk.consume;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.Membership;
import io.jofka.api.model.TopicPartitions;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.CloseActions;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Problems;
import io.jofka.sdk.runtime.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Membership in a group. A platform thread keeps the session alive with heartbeats, which the coordinator answers when
 * something changes, or after a while. Thread-safe; calls block.
 *
 * <p>Every response carries a cursor for the next call. Calls may overlap: a response counts only if no other arrived
 * since its call began. To the coordinator, an ignored response looks like a lost one.
 */
final class GroupMember implements AutoCloseable {
    private static final long HOLD_MS = 3_000;
    /**
     * The session begins anew when a heartbeat is answered, even if the member has died since, so that short sessions have
     * shorter heartbeats.
     */
    private static final int HOLDS_IN_SESSION = 10;

    /** Pause after a heartbeat that returned early and without changes, because another call had interrupted it. */
    private static final long PAUSE_MS = 500;

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_JOINS = 10;
    private static final long FENCED_NANOS = Duration.ofSeconds(1).toNanos();

    private final Nodes nodes;
    private final MemberSettings settings;
    private final Runnable onChange;
    private final String address;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Runnable onClientClose = this::closeAndLeave;
    /** This and all fields below are guarded by the lock. */
    private MemberState state = MemberState.ABSENT;

    private long polledNanos = System.nanoTime();
    private @Nullable Thread heartbeats;

    private final Replacements replacements = new Replacements();

    /** {@code onChange} is called when the assignment changes or the membership ends. */
    GroupMember(Nodes nodes, MemberSettings settings, Runnable onChange) {
        this.nodes = nodes;
        this.settings = settings;
        this.onChange = onChange;
        this.address = "/api/v1/groups/" + HttpRequest.encoded(settings.group()) + "/members/"
                + HttpRequest.encoded(settings.member());
    }

    /** Joins or rejoins the group. Partitions that other members still hold are assigned later, by heartbeat. */
    Membership join() {
        if (state().phase() == MemberState.Phase.CLOSED) {
            throw new IllegalStateException("The client is closed.");
        }
        nodes.closeActions().add(CloseActions.Stage.MEMBERS, onClientClose);
        resetPollTimer();
        HttpRequest join =
                HttpRequest.of("PUT", address).asRepeatable().timeout(TIMEOUT).json(settings.spec());
        Membership membership = null;
        for (int left = MAX_JOINS; membership == null; left--) {
            replacements.beforeJoin(settings, System.nanoTime());
            try {
                Membership joined = nodes.call(join).as(Membership.class);
                membership = post("/heartbeat", Map.of("cursor", joined.cursor(), "positions", true), TIMEOUT);
            } catch (ProblemException e) {
                // other members joined in the meantime, so the cursor is already outdated
                if (!(noteIfReplaced(e) || e.is(Fault.FENCED_MEMBER_EPOCH)) || left == 0) {
                    throw e;
                }
            }
        }
        if (!start(membership)) {
            // closed meanwhile, perhaps before the coordinator knew the member
            closeAndLeave();
        }
        return membership;
    }

    private boolean noteIfReplaced(ProblemException rejection) {
        boolean isReplaced = rejection.is(Fault.FENCED_INSTANCE_ID);
        if (isReplaced) {
            replacements.note(System.nanoTime());
        }
        return isReplaced;
    }

    /** Returns false if the member is closed. */
    private boolean start(Membership membership) {
        lock.lock();
        try {
            change(state.afterResponse(membership));
            if (heartbeats == null) {
                heartbeats = Threads.platform("jofka-heart", this::heartbeat);
                heartbeats.start();
            }
            return state.phase() != MemberState.Phase.CLOSED;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the latest membership; null before joining and after it has ended. */
    @Nullable
    Membership latest() {
        return state().membership();
    }

    /**
     * Whether the coordinator waits for this member to release partitions. They may have been assigned and revoked
     * before {@link GroupAssignment} ever saw them.
     */
    boolean mustRelease() {
        return state().phase() == MemberState.Phase.RELEASING;
    }

    private MemberState state() {
        lock.lock();
        try {
            return state;
        } finally {
            lock.unlock();
        }
    }

    /** Restarts the time after which a member that does not poll leaves the group. */
    void resetPollTimer() {
        lock.lock();
        try {
            polledNanos = System.nanoTime();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Reports that these revoked partitions are not being processed any more, so that other members get them immediately. A
     * heartbeat in progress reports the opposite, so its response must not count.
     */
    void confirmRevocation(List<TopicPartitions> released) {
        Membership before = update(MemberState::settling).membership();
        if (before == null) {
            return;
        }
        try {
            Membership now = release(before.cursor(), released);
            update(latest -> latest.settled(now));
        } catch (ProblemException e) {
            if (e.isTransient()) {
                throw e;
            }
            noteIfReplaced(e);
            update(MemberState::ended);
        } finally {
            update(MemberState::unsettled);
        }
    }

    private Membership release(String cursor, List<TopicPartitions> released) {
        return post("/heartbeat", Map.of("cursor", cursor, "positions", true, "released", released), TIMEOUT);
    }

    /** Changes the state, whatever it is, and returns the new one. */
    private MemberState update(UnaryOperator<MemberState> transition) {
        lock.lock();
        try {
            change(transition.apply(state));
            return state;
        } finally {
            lock.unlock();
        }
    }

    /** Call with the lock held. */
    private void change(MemberState next) {
        state = next;
        changed.signalAll();
    }

    /**
     * Commits these offsets.
     *
     * @throws ProblemException if the membership has ended, or one of the partitions is not assigned to this member
     */
    void commit(List<FetchPosition> offsets) {
        commit((known, membership) -> {
            Map<String, Object> body = Map.of("cursor", membership.cursor(), "offsets", offsets);
            // a commit is also a heartbeat: the coordinator expects the member to know the response
            if (compareAndSetState(known, known.afterResponse(post("/commit", body, TIMEOUT)))) {
                onChange.run();
            }
        });
    }

    /** Like {@link #commit(List)}, as part of a transaction that takes the body of the request. */
    void commit(List<FetchPosition> offsets, Consumer<Map<String, Object>> transaction) {
        commit((known, membership) -> transaction.accept(Map.of(
                "group",
                settings.group(),
                "member",
                settings.member(),
                "memberCursor",
                membership.cursor(),
                "offsets",
                offsets)));
    }

    private void commit(BiConsumer<MemberState, Membership> request) {
        long end = System.nanoTime() + FENCED_NANOS;
        while (true) {
            MemberState known = state();
            Membership membership = known.membership();
            if (membership == null) {
                throw new ProblemException(Problems.of(
                        Fault.UNKNOWN_MEMBER_ID,
                        "The consumer is no longer a member of its group. Nothing was committed."));
            }
            try {
                request.accept(known, membership);
                return;
            } catch (ProblemException e) {
                // another response with the new epoch is still on its way
                if (!e.is(Fault.FENCED_MEMBER_EPOCH) || !awaitStateChange(known, end)) {
                    throw e;
                }
            }
        }
    }

    private boolean awaitStateChange(MemberState known, long endNanos) {
        lock.lock();
        try {
            while (state == known) {
                if (changed.awaitNanos(endNanos - System.nanoTime()) <= 0) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            lock.unlock();
        }
    }

    /** Changes the state unless it has changed since a call began. Returns whether the assignment has changed. */
    private boolean compareAndSetState(MemberState before, MemberState next) {
        lock.lock();
        try {
            if (state != before) {
                return false;
            }
            change(next);
            return next.requiresUpdateAfter(before);
        } finally {
            lock.unlock();
        }
    }

    private Membership post(String call, Map<String, Object> body, Duration timeout) {
        HttpRequest request =
                HttpRequest.of("POST", address + call).asRepeatable().timeout(timeout);
        return nodes.call(request.json(body)).as(Membership.class);
    }

    private void heartbeat() {
        try {
            while (true) {
                MemberState known = awaitMembership();
                if (known.phase() == MemberState.Phase.CLOSED) {
                    return;
                }
                long startNanos = System.nanoTime();
                if (tryHeartbeat(known)) {
                    onChange.run();
                } else if (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(PAUSE_MS)) {
                    TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            // the consumer's next call reports a closed client
            if (!nodes.isClosed()) {
                throw e;
            }
        }
    }

    /** Waits until there is a membership to keep alive, or the member is closed. */
    private MemberState awaitMembership() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (!state.sendsHeartbeats() && state.phase() != MemberState.Phase.CLOSED) {
                changed.await();
            }
            return state;
        } finally {
            lock.unlock();
        }
    }

    private boolean tryHeartbeat(MemberState known) {
        try {
            return heartbeat(known);
        } catch (OutOfMemoryError passing) {
            return false;
        }
    }

    /** Sends one heartbeat. Returns whether the assignment has changed. */
    private boolean heartbeat(MemberState known) {
        if (isPollOverdue()) {
            leave();
            return compareAndSetState(known, known.ended());
        }
        try {
            Map<String, Object> body = new HashMap<>();
            body.put("cursor", Objects.requireNonNull(known.membership()).cursor());
            body.put("positions", true);
            body.put("waitMs", Math.min(HOLD_MS, settings.session().toMillis() / HOLDS_IN_SESSION));
            return compareAndSetState(known, known.afterResponse(post("/heartbeat", body, TIMEOUT)));
        } catch (ProblemException e) {
            if (state() == known) {
                noteIfReplaced(e);
            }
            return !e.isRetriable() && compareAndSetState(known, known.ended());
        } catch (IllegalStateException closed) {
            throw closed;
        } catch (RuntimeException e) {
            // no node responds, or a gateway does in its place: retry while the session lasts
            return false;
        }
    }

    private boolean isPollOverdue() {
        lock.lock();
        try {
            return System.nanoTime() - polledNanos > settings.maxPoll().toNanos();
        } finally {
            lock.unlock();
        }
    }

    /** Closes the member. A static one keeps its partitions for its next start. */
    void closeAndLeave() {
        close();
        boolean isUnknown = latest() == null && nodes.outage().isPresent();
        if (!settings.isStatic() && !nodes.isClosed() && !isUnknown && !replacements.isReplaced()) {
            leave();
        }
    }

    /** Leaves the group, so that other members get its partitions immediately. */
    void leave() {
        try {
            nodes.call(HttpRequest.of("DELETE", address).timeout(Duration.ofSeconds(5)));
        } catch (JofkaException e) {
            // the session will time out
        }
    }

    /** Stops the heartbeats. The session lasts until it times out or the member leaves. */
    @Override
    public void close() {
        nodes.closeActions().remove(onClientClose);
        lock.lock();
        try {
            change(state.closed());
            if (heartbeats != null) {
                heartbeats.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }
}
