package io.jofka.node.transactions.coordinator;

import io.jofka.node.groups.coordinator.ConsumerGroups;

/** The coordinators of groups and transactions, on whatever nodes they are. */
public record ClusterCoordinators(ConsumerGroups groups, ClusterTransactions transactions) {}
