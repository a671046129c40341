package io.jofka.node.transactions.machine;

import io.jofka.api.fault.Fault;

/** The decision on a request: respond, reject or postpone. */
sealed interface TransactionVerdict {
    record Answered(TransactionResponse response) implements TransactionVerdict {}

    /** Nothing was changed. */
    record Rejected(Fault fault, String detail) implements TransactionVerdict {}

    /** Decide again when the transaction is complete. */
    record Postponed() implements TransactionVerdict {}

    TransactionVerdict POSTPONED = new Postponed();

    static TransactionVerdict owner(ProducerEpoch producer) {
        return new Answered(new TransactionResponse.Owner(producer));
    }
}
