package io.jofka.node.transactions.machine;

import io.jofka.api.fault.Fault;

/** What becomes of a request. */
sealed interface TransactionVerdict {
    record Answered(TransactionAnswer answer) implements TransactionVerdict {}

    /** Nothing was changed. */
    record Rejected(Fault fault, String detail) implements TransactionVerdict {}

    /** Decide again when the transaction is complete. */
    record Postponed() implements TransactionVerdict {}

    TransactionVerdict POSTPONED = new Postponed();

    static TransactionVerdict owner(ProducerEpoch producer) {
        return new Answered(new TransactionAnswer.Owner(producer));
    }
}
