package io.jofka.node.coordinator;

import io.jofka.node.broker.ProduceOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The log of a shard during one leadership of this node; accepts nothing once that is over. */
public interface ShardLog<R> {
    boolean isOver();

    /** Grows with each leadership, so that others can tell a former coordinator from its successor. */
    int epoch();

    /**
     * Reads all records that are in the log when the call begins, once they are committed. Blocks.
     *
     * @param lost called where the log has lost records
     * @param heldUp called from time to time when all acknowledged records have been read but uncommitted ones are left
     * @return false if the log cannot be read to that end
     */
    boolean replay(Consumer<R> into, Runnable lost, Runnable heldUp);

    /**
     * Appends after all earlier records; futures complete in that order, once every in-sync replica has the records.
     *
     * @param decisions the records of each decision; after a crash the log has all of them or none
     */
    CompletableFuture<ProduceOutcome> append(List<List<R>> decisions, long nowMs);
}
