package io.jofka.node.transactions.machine;

/** The state of a transactional id. */
public enum TransactionState {
    /** No transaction since the producer was initialized. */
    EMPTY(1),
    ONGOING(2),
    /** The outcome is decided; not all partitions and groups have the marker. */
    PREPARE_COMMIT(3),
    PREPARE_ABORT(4),
    COMPLETE_COMMIT(5),
    COMPLETE_ABORT(6);

    /** As stored. */
    final int code;

    TransactionState(int code) {
        this.code = code;
    }

    /** Whether a transaction is open, or not all partitions and groups know its outcome. */
    public boolean isOpen() {
        return this == ONGOING || isPreparing();
    }

    boolean isPreparing() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Whether the newest transaction was committed. */
    public boolean isCommit() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    boolean isAbort() {
        return this == PREPARE_ABORT || this == COMPLETE_ABORT;
    }
}
