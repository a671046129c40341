package io.jofka.node.metadata.decide;

import io.jofka.api.sim.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Random lives of five nodes, what they do to partitions and what operators change meanwhile: rules that hold after every
 * decision. At the end a node is taken out of service while another one dies for good.
 */
final class ClusterSim {
    @Test
    void leadersHaveEverythingThatWasCommittedWhateverHappens() {
        Seeds.of(500, 1_984_629_020).forEach(seed -> new SimCluster(new Random(seed)).run());
    }
}
