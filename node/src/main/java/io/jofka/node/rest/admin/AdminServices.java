package io.jofka.node.rest.admin;

import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.AccessAdmin;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.coordinator.ClusterCoordinators;
import io.jofka.node.coordinator.ConsumerGroups;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.lab.LabService;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.rest.ClusterMetrics;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.applications.ClusterApplications;
import io.jofka.node.security.Sessions;
import io.jofka.node.security.UserAccounts;
import java.util.Optional;

/**
 * Dependencies of the administrative operations.
 *
 * @param partitions reach the partitions of all nodes
 */
public record AdminServices(
        ThisNode node,
        Metadata metadata,
        PartitionServices partitions,
        ClusterCoordinators coordinators,
        Monitoring monitoring,
        Experiments experiments,
        ProblemWriter problems) {
    ClusterMetrics figures() {
        return monitoring.figures();
    }

    ClusterApplications applications() {
        return monitoring.applications();
    }

    ConsumerGroups groups() {
        return coordinators.groups();
    }

    /**
     * The node that answers.
     *
     * @param version version of this build
     */
    public record ThisNode(int id, String version, Clock clock, AdminConfig config) {}

    /** The metadata of the cluster, and the services that change it. */
    public record Metadata(
            MetadataImages images,
            TopicAdmin topics,
            ClusterAdmin cluster,
            QuorumAdmin quorum,
            MetadataHistory history,
            EffectiveConfigs configs,
            Access access) {}

    /** The services that change users, ACLs and quotas, the sessions of browsers, and what was denied. */
    public record Access(UserAccounts users, AccessAdmin rules, Sessions sessions, ClusterDenials denials) {}

    /** What is measured in the cluster, what stream-processing applications report, and the damage in logs. */
    public record Monitoring(ClusterMetrics figures, ClusterApplications applications, PartitionDamage damage) {}

    /**
     * Operations that try out a cluster.
     *
     * @param lab present only if the failure lab is enabled
     */
    public record Experiments(Optional<LabService> lab, DemoLoads demo) {}
}
