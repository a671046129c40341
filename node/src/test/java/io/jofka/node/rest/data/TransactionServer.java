package io.jofka.node.rest.data;

import io.jofka.node.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.Transactions;

/** The data path with groups and transactions. */
final class TransactionServer extends GroupServer {
    final MemoryTransactions transactions;

    TransactionServer() {
        this.transactions = new MemoryTransactions(images);
        serve();
    }

    /** Another node of the same cluster. */
    TransactionServer(TransactionServer other) {
        super(other);
        this.transactions = other.transactions;
        serve();
    }

    private void serve() {
        log.admitting(transactions::admit);
        Transactions.serveRest(platform, extensions, new ClusterCoordinators(groups, transactions), records);
    }
}
