package io.jofka.node.consensus;

/** Rare paths that seeds of the simulated quorum must meet. */
enum Mark {
    TRUNCATED,
    GUARD_RESTARTED,
    CHECKPOINT_INSTALLED,
    PRE_VOTE_REFUSED,
    TRANSFERRED,
    UNFLUSHED_LOST,
    OUTCOME_UNKNOWN,
    WIPED_VOTER_VOTES_AGAIN,
    /** Only with changes of voters. */
    VOTER_ADDED,
    VOTER_REMOVED
}
