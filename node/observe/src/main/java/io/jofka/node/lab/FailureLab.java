package io.jofka.node.lab;

import io.jofka.node.common.EventSink;
import io.jofka.node.common.Network;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.ReplicaFiles;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.peer.FaultyNetwork;
import java.util.List;
import java.util.function.Supplier;

/**
 * The lab of one node, created in the order in which a node starts: first the faults of its network and disk, then,
 * once there is metadata, the service for callers.
 */
public final class FailureLab implements AutoCloseable {
    private final int self;
    private final LabConfig config;
    private final EventSink events;
    private final ActiveFaults faults;
    private final LocalLab local;
    private final FaultyNetwork net;

    /** @param here events for the readers of this node only */
    public FailureLab(NodeContext node, LabConfig config, Network net, EventSink here, ProcessFaults process) {
        this.self = node.nodeId();
        this.config = config;
        this.events = node.events();
        this.faults = new ActiveFaults(node.clock(), node.random(), LabConfig.MAX_FAULTS);
        this.net = new FaultyNetwork(self, net, faults);
        this.local = new LocalLab(self, faults, process, events, here, this.net::onFaultEnded);
        this.net.serve(FaultyNetwork.LAB, local::handle);
    }

    /** The network that everything else must use. */
    public Network net() {
        return net;
    }

    /** Current extra time for each write to disk. */
    public int diskDelayMs() {
        return faults.diskDelayMs();
    }

    /** Creates the service for callers, once; {@code members} returns the ids of all registered nodes. */
    public LabService lab(Supplier<List<Integer>> members, Supplier<ClusterImage> images, ReplicaFiles files) {
        LabPeers peers = new LabPeers(self, local, members, net);
        local.flipBitsWith(new BitFlips(self, images, files, peers, LabConfig.RESPONSE_MS, events));
        return new LabService(self, peers, new Supervisor(config.supervisor(), LabConfig.SUPERVISOR_MS), events);
    }

    /** Reports expired faults; to be called about once a second. */
    public void sweep() {
        local.sweep();
    }

    @Override
    public void close() {
        net.close();
    }
}
