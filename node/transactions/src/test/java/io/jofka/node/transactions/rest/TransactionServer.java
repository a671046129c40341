package io.jofka.node.transactions.rest;

import io.jofka.node.groups.rest.member.GroupServer;
import io.jofka.node.transactions.Transactions;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;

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
