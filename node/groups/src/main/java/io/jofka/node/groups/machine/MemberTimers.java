package io.jofka.node.groups.machine;

import io.jofka.node.shard.PartitionSet;
import org.jspecify.annotations.Nullable;

/** What the current coordinator knows about a member besides its records: deadlines and the waiting request. */
final class MemberTimers {
    static final long NEVER = Long.MAX_VALUE;
    static final long NO_TICKET = -1;

    /** When the member's session expires. */
    long sessionEndsMs = NEVER;
    /** When the member must have revoked partitions or taken the next step of a rebalance. */
    long rebalanceDeadlineMs = NEVER;
    /** The ticket of the waiting request, or {@link #NO_TICKET}. */
    long waitingTicket = NO_TICKET;
    /** When the waiting request is answered at the latest. */
    long responseAtMs = NEVER;
    /** The first epoch of a REST member's latest join; 0: it joined at another coordinator. */
    int joinedEpoch;

    /** The partitions that the member last reported; null: none reported to this coordinator. */
    @Nullable
    PartitionSet reported;

    /** The assignment last sent to the member; null: none by this coordinator, or the answer may have been lost. */
    @Nullable
    PartitionSet lastSentAssignment;

    /**
     * Whether to send the member its assignment: if it differs from the last one sent, or while the member reports
     * other partitions, since the last answer may have been lost or may have gone to a repeat of an older request.
     */
    boolean shouldSendAssignment(PartitionSet assigned) {
        return lastSentAssignment == null
                || !lastSentAssignment.equals(assigned)
                || (reported != null && !reported.equals(assigned));
    }

    long nextMs() {
        return Math.min(sessionEndsMs, Math.min(rebalanceDeadlineMs, responseAtMs));
    }

    /** Removes and returns the ticket of the waiting request, or {@link #NO_TICKET}. */
    long takeWaitingTicket() {
        long ticket = waitingTicket;
        waitingTicket = NO_TICKET;
        responseAtMs = NEVER;
        return ticket;
    }
}
