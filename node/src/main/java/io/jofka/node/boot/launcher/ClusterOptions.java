package io.jofka.node.boot.launcher;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code up} for a cluster. */
final class ClusterOptions {
    @Option(names = "--nodes", paramLabel = "N", description = "1, 3 or 5 nodes that are both controller and broker.")
    int nodes;

    @Option(names = "--controllers", paramLabel = "N", description = "1, 3 or 5 nodes that are only controllers.")
    int controllers;

    @Option(names = "--brokers", paramLabel = "N", description = "Nodes that are only brokers.")
    int brokers;

    @Option(names = "--rest-port", paramLabel = "PORT", description = "The first node's port for REST.")
    @Nullable
    Integer restPort;

    @Option(names = "--kafka-port", paramLabel = "PORT", description = "The first node's port for Kafka clients.")
    @Nullable
    Integer kafkaPort;

    @Option(names = "--peer-port", paramLabel = "PORT", description = "The first node's port for other nodes.")
    @Nullable
    Integer peerPort;

    @Option(names = "--lab", description = "Opens the failure lab.")
    boolean lab;

    @Option(names = "--secure", description = "Clients use TLS and log in.")
    boolean secure;
}
