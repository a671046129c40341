package io.jofka.sdk.consume;

import io.jofka.api.model.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a consumer knows of its membership in a group. Immutable: every response that counts creates another state, so a
 * call that ends can compare whether the state with which it began is still the current one.
 */
final class MemberState {
    /** The state before joining, and after the membership has ended. */
    static final MemberState ABSENT = new MemberState(Phase.ABSENT, null);

    enum Phase {
        ABSENT,
        /** A member; heartbeats keep its session alive. */
        JOINED,
        /** A member of which the coordinator expects that it releases partitions. */
        RELEASING,
        /** A member that reports that it has released them; no heartbeat may report the opposite meanwhile. */
        SETTLING,
        /** Closed for good. Calls in progress may still use the membership. */
        CLOSED
    }

    private final Phase phase;
    private final @Nullable Membership membership;

    private MemberState(Phase phase, @Nullable Membership membership) {
        this.phase = phase;
        this.membership = membership;
    }

    Phase phase() {
        return phase;
    }

    /** The latest membership, or null if there is none. */
    @Nullable
    Membership membership() {
        return membership;
    }

    /** Whether heartbeats may be sent. */
    boolean sendsHeartbeats() {
        return phase == Phase.JOINED || phase == Phase.RELEASING;
    }

    /** After joining, and after the response to a heartbeat or a commit. */
    MemberState afterResponse(Membership now) {
        return switch (phase) {
            case SETTLING, CLOSED -> new MemberState(phase, now);
            case ABSENT, JOINED, RELEASING ->
                new MemberState(size(now.revoked()) > 0 ? Phase.RELEASING : Phase.JOINED, now);
        };
    }

    /** When the member begins to report that it has released all revoked partitions. */
    MemberState settling() {
        return sendsHeartbeats() ? new MemberState(Phase.SETTLING, membership) : this;
    }

    /** When the coordinator has taken that report. It may have revoked further partitions. */
    MemberState settled(Membership now) {
        return phase == Phase.CLOSED ? new MemberState(phase, now) : ABSENT.afterResponse(now);
    }

    /** When the coordinator may not have taken that report: the next poll repeats it. */
    MemberState unsettled() {
        return phase == Phase.SETTLING ? new MemberState(Phase.RELEASING, membership) : this;
    }

    MemberState ended() {
        return phase == Phase.CLOSED ? this : ABSENT;
    }

    MemberState closed() {
        return new MemberState(Phase.CLOSED, membership);
    }

    /** Whether the consumer has to look at its assignment again after this change. */
    boolean requiresUpdateAfter(MemberState before) {
        Membership now = membership;
        Membership old = before.membership;
        return now == null
                || old == null
                || phase == Phase.RELEASING
                || !now.assignment().equals(old.assignment())
                || size(now.positions()) != size(old.positions());
    }

    private static int size(@Nullable List<?> list) {
        return list == null ? 0 : list.size();
    }
}
