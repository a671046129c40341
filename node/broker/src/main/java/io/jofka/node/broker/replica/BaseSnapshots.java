package io.jofka.node.broker.replica;

import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.Log.StateSnapshot;
import io.jofka.node.storage.StorageFailure;

/** Keeps the producer state of records that leave the local log of a tiered partition. */
final class BaseSnapshots {
    private BaseSnapshots() {}

    static StateSnapshot at(long offset, ProducerState producers) {
        return new StateSnapshot(offset, ProducerSnapshot.encode(producers.before(offset), offset));
    }

    /** Stands for a state that only the object store has. A leader that finds it loads that state. */
    static StateSnapshot unknown(long offset) {
        return new StateSnapshot(offset, new byte[0]);
    }

    static boolean isUnknown(StateSnapshot base) {
        return base.bytes().length == 0;
    }

    /** Returns false if the disk is full, which must not stop the retention that frees it. */
    static boolean store(Log log, StateSnapshot base) {
        try {
            log.writeBaseSnapshot(base);
            return true;
        } catch (StorageFailure e) {
            if (e.scope() != StorageFailure.Scope.FULL) {
                throw e;
            }
            return false;
        }
    }

    /** Whether records have left the log without their producer state; later snapshots may then lack it, too. */
    static boolean isMissing(Log log, RemoteLog remote) {
        long start = log.logStartOffset();
        return start > remote.logStart()
                && log.baseSnapshot()
                        .filter(base -> base.offset() >= start && !isUnknown(base))
                        .isEmpty();
    }

    /** Empties a log, which then starts at an offset that is not below its start. */
    static void restart(Log log, long offset) {
        if (offset < log.logEndOffset()) {
            log.truncateTo(offset);
        }
        log.advanceStart(offset);
        // forgets the epochs of a log that ended at the offset
        log.truncateTo(offset);
    }
}
