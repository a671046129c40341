package io.jofka.node.shard;

import java.util.List;

/**
 * Decides all requests about the entries of one shard. Pure: no threads, files, clocks or randomness. How an owner runs
 * it, one call at a time:
 *
 * <ol>
 *   <li><b>Load.</b> Create a machine, call {@link #replay} for each record of the log, from its start to where it
 *       ended when the leadership began, then {@link #start}. Reject earlier requests with COORDINATOR_LOAD_IN_PROGRESS.
 *   <li><b>Decide.</b> Call {@link #decide} for each request. The answer may be in these effects or, if the caller has
 *       to wait, in those of a later call.
 *   <li><b>Commit.</b> Append the records of the effects with {@code acks=all}, in the order of the calls. Put the
 *       records of one call into one batch, so that no coordinator ever reads half a decision. Later calls need not
 *       wait for the append. Send a reply once everything appended up to then is committed, since it may reflect
 *       changes of other calls.
 *   <li><b>Deadline.</b> After every call, {@link #deadlineMs} says when to call {@link #elapsed} next.
 *   <li><b>Topics.</b> Call {@link #topicsChanged} after topics were created or deleted, or got partitions.
 *   <li><b>Resign.</b> When the leadership ends, or an append fails or has an unknown outcome, the machine may know
 *       more than the log: discard it. Answer the tickets of {@link #resign} and all delayed replies with
 *       NOT_COORDINATOR; callers retry, and every request can be repeated. A node that is still the leader starts again
 *       with step 1.
 * </ol>
 *
 * @param <T> the caller's ticket, returned with the answer
 * @param <Q> requests
 * @param <R> stored records
 * @param <W> the view of the topics that the machine needs
 */
public interface ShardMachine<T, Q, R, W extends Topics> {
    /** Replays a stored record, in log order; only before {@link #start}. */
    void replay(R stored);

    /** Called instead of {@link #replay} where records have been given up, after damage or by an unclean election. */
    default void replayLoss() {}

    /** Starts to coordinate after the log has been replayed to its end. */
    Effects<T, R> start(ClockReading now, W topics);

    /** Decides a request. The answer is in these effects or in later ones. */
    Effects<T, R> decide(T ticket, Q request, ClockReading now, W topics);

    /** Call this after topics were created or deleted, or got partitions. */
    Effects<T, R> topicsChanged(ClockReading now, W topics);

    /**
     * When to call {@link #elapsed} next, in terms of {@link ClockReading#ms}; {@code Long.MAX_VALUE}: never. May
     * change with every step.
     */
    long deadlineMs();

    /** Does everything that is due. Does nothing if called too early. */
    Effects<T, R> elapsed(ClockReading now, W topics);

    /**
     * Stops coordinating. Returns the tickets of all waiting callers, which the owner answers with NOT_COORDINATOR. The
     * machine must not be used afterwards.
     */
    List<T> resign();

    ShardStats stats();

    /**
     * What a machine holds, for metrics.
     *
     * @param entries groups or transactional ids
     * @param active members of the groups, or open transactions
     * @param oldestMs wall time at which the oldest open transaction began; {@link Long#MAX_VALUE} if there is none
     */
    record ShardStats(int entries, int active, long oldestMs) {
        public static final ShardStats NONE = new ShardStats(0, 0, Long.MAX_VALUE);
    }
}
