package io.jofka.node.boot;

import io.jofka.node.broker.replica.Broker;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.MetadataPlane;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.settings.Settings;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Moves leadership to other nodes before a node rejects requests; those that arrive meanwhile are forwarded. */
final class Handover {
    private static final System.Logger LOG = System.getLogger(Handover.class.getName());
    private static final int LEAVE_MS = 3_000;
    /** By default, a follower has caught up or left the in-sync replicas after this time. */
    private static final int CATCH_UP_MS = 15_000;

    private Handover() {}

    static void run(int self, MetadataPlane metadata, Broker broker, Settings settings) throws Exception {
        broker.awaitEarlyAcks(CATCH_UP_MS);
        warnOfUnreplicatedAcks(broker);
        int timeoutMs = Math.max(LEAVE_MS, settings.integer("jofka.replica.handover-timeout") + 1_000);
        metadata.leave(timeoutMs).get(timeoutMs + 1_000L, TimeUnit.MILLISECONDS);
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEAVE_MS);
        MetadataImages newest = metadata.images();
        while (System.nanoTime() < deadline && leads(newest.current(), self)) {
            newest.await(newest.current().index() + 1, 100);
        }
        while (System.nanoTime() < deadline && broker.isHandingOver()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private static void warnOfUnreplicatedAcks(Broker broker) {
        long partitions = broker.partitionsWithUnreplicatedAcks();
        if (partitions > 0) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Only this node has some records with acks=1 of {0} partition(s). Start it before the other"
                            + " replicas or with them; if those continue without it, these records are lost.",
                    partitions);
        }
    }

    private static boolean leads(ClusterImage image, int node) {
        return image.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.leader() == node);
    }
}
