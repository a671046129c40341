package io.jofka.node.balance.plan;

import io.jofka.node.metadata.PartitionImage;
import java.util.Arrays;
import java.util.function.IntPredicate;

/** The planned replicas of a partition. */
final class Placement {
    final PartitionImage partition;

    /** Preferred leader first. */
    Host[] hosts;

    private final IntPredicate allowed;

    boolean movable;
    PlannedMove.Reason reason = PlannedMove.Reason.SPREAD;

    Placement(PartitionImage partition, Host[] hosts, boolean movable, IntPredicate allowed) {
        this.allowed = allowed;
        this.partition = partition;
        this.hosts = hosts;
        this.movable = movable;
    }

    /**
     * A node in a plan.
     *
     * @param index its position in arrays that have a value for each node
     * @param rack the same number for the nodes of a rack; nodes that are gone are in no rack with others
     * @param receives whether it may get more replicas
     */
    record Host(int id, int index, int rack, boolean usable, boolean receives) {}

    /** Returns -1 if the node has no replica. */
    int position(Host host) {
        for (int i = 0; i < hosts.length; i++) {
            if (hosts[i].id() == host.id()) {
                return i;
            }
        }
        return -1;
    }

    boolean accepts(Host host) {
        return host.receives() && position(host) < 0 && allowed.test(host.id());
    }

    boolean acceptsAsLeader(Host host) {
        return position(host) > 0 && allowed.test(host.id());
    }

    void add(Host host) {
        hosts = Arrays.copyOf(hosts, hosts.length + 1);
        hosts[hosts.length - 1] = host;
    }

    /** How many more racks the partition spans after a move: -1, 0 or 1. */
    int rackGain(Host from, Host to) {
        return (sharesRack(from, from) ? 1 : 0) - (sharesRack(to, from) ? 1 : 0);
    }

    boolean sharesRack(Host host, Host ignored) {
        for (Host other : hosts) {
            if (other.id() != ignored.id() && other.rack() == host.rack()) {
                return true;
            }
        }
        return false;
    }
}
