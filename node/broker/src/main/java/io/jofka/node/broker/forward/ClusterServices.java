package io.jofka.node.broker.forward;

import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Network;
import io.jofka.node.controller.MetadataImages;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * The broker's services for every partition of the cluster, wherever its leader is. Also answers calls that other nodes
 * forward. Thread-safe.
 */
public final class ClusterServices {
    private ClusterServices() {}

    /** @param local serve what this node leads; they also answer the calls that other nodes forward over {@code net} */
    public static PartitionServices of(
            int self, MetadataImages images, PartitionServices local, Network net, Clock clock) {
        LeaderLookup leaders = new LeaderLookup(self, images, clock);
        Executor threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("jofka-forward-", 0).factory());
        new ForwardedCallHandler(self, local.produce(), local.fetch(), local.offsets(), local.replicas()).serve(net);
        return new PartitionServices(
                new ForwardingProduce(local.produce(), leaders, net, threads),
                new ForwardingFetch(local.fetch(), leaders, net, threads),
                new ForwardingLookups(local.offsets(), leaders, net, threads),
                new ClusterReplicaDescriptions(self, local.replicas(), leaders, net));
    }
}
