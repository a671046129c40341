package io.jofka.tests.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.SharedCluster;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The network between three nodes under load is cut in every way, while clients reach all of them: what was acknowledged
 * is there, nobody who was cut off acknowledged anything that is lost, and all is in sync again after it has healed.
 */
@Tag("cluster")
class PartitionIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    /** Longer than a session, than a follower may lag, and than Kafka's producers wait for a response. */
    private static final Duration ALL_TIMEOUTS = Duration.ofSeconds(6);

    /** Followers leave the in-sync replicas sooner than by default, so that short cuts have this effect too. */
    @RegisterExtension
    static final SharedCluster SHARED = SharedCluster.ofClass(() -> TestCluster.embeddedRelayed(
            "partition", 3, options -> options.withProperty("jofka.replica.lag-max", "3s")));

    private final TestCluster cluster = SHARED.get();

    /** Waits until a node sees that a cut has taken a replica out of the in-sync replicas. */
    private void awaitUnderReplicated(String topic, int asked) {
        Await.until(DEADLINE, "node " + asked + " sees that " + topic + " lacks a replica", () -> {
            JsonNode seen =
                    cluster.node(asked).api().get("/topics/" + topic).orFail().json();
            return seen.path("underReplicatedPartitions").asInt()
                            + seen.path("offlinePartitions").asInt()
                    > 0;
        });
    }

    @Test
    void leaderIsolatedBeyondAllTimeouts() {
        UnderLoad.runLight(cluster, "isolated", clients -> {
            int leader = cluster.leader("isolated", 0);
            cluster.links().isolate(leader);
            long isolated = System.nanoTime();
            cluster.awaitDeposed(cluster.others(leader).getFirst(), leader);
            clients.awaitSomeServed();
            Await.until(DEADLINE, "all timeouts", () -> System.nanoTime() - isolated > ALL_TIMEOUTS.toNanos());
            cluster.links().heal();
        });
    }

    @Test
    void controllerLeaderIsolated() {
        UnderLoad.runLight(cluster, "controller-isolated", _ -> {
            int controller = cluster.controller();
            cluster.links().isolate(controller);
            int successor = cluster.controller(cluster.others(controller), cluster.others(controller));
            cluster.awaitDeposed(successor, controller);
            cluster.links().heal();
        });
    }

    @Test
    void minorityCutOffFromMajority() {
        UnderLoad.runLight(cluster, "split", _ -> {
            int leader = cluster.leader("split", 0);
            cluster.links().split(Set.of(leader));
            cluster.awaitDeposed(cluster.others(leader).getFirst(), leader);
            cluster.links().healWithNewConnections();
        });
    }

    @Test
    void everybodyCutOffFromEverybody() {
        UnderLoad.runLight(cluster, "scattered", clients -> {
            cluster.ids().forEach(id -> cluster.links().isolate(id));
            clients.awaitStalled(Duration.ofSeconds(4));
            cluster.links().heal();
        });
    }

    @Test
    void oneWayCutFromTheLeader() {
        UnderLoad.runLight(cluster, "one-way", clients -> {
            int leader = cluster.leader("one-way", 0);
            cluster.links().cutOneWay(leader, cluster.others(leader).getFirst());
            awaitUnderReplicated("one-way", cluster.others(leader).getLast());
            clients.awaitSomeServed();
            cluster.links().heal();
        });
    }

    @Test
    void oneWayCutToTheLeader() {
        UnderLoad.runLight(cluster, "one-way-back", clients -> {
            int leader = cluster.leader("one-way-back", 0);
            cluster.others(leader).forEach(other -> cluster.links().cutOneWay(other, leader));
            awaitUnderReplicated("one-way-back", cluster.others(leader).getLast());
            clients.awaitSomeServed();
            cluster.links().heal();
        });
    }

    @Test
    void twoNodesThatOnlyAThirdSees() {
        UnderLoad.runLight(cluster, "bridge", clients -> {
            int leader = cluster.leader("bridge", 0);
            cluster.links().cut(leader, cluster.others(leader).getFirst());
            awaitUnderReplicated("bridge", cluster.others(leader).getLast());
            clients.awaitSomeServed();
            cluster.links().heal();
        });
    }
}
