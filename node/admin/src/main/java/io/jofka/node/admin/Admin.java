package io.jofka.node.admin;

import io.jofka.node.admin.kafka.AdminApis;
import io.jofka.node.admin.rest.AclsResource;
import io.jofka.node.admin.rest.ClusterDenials;
import io.jofka.node.admin.rest.DamageResource;
import io.jofka.node.admin.rest.DenialsResource;
import io.jofka.node.admin.rest.ElectionsResource;
import io.jofka.node.admin.rest.NodesResource;
import io.jofka.node.admin.rest.PartitionsResource;
import io.jofka.node.admin.rest.QuotasResource;
import io.jofka.node.admin.rest.RaftResource;
import io.jofka.node.admin.rest.ReassignmentsResource;
import io.jofka.node.admin.rest.TopicConfigsResource;
import io.jofka.node.admin.rest.TopicsResource;
import io.jofka.node.admin.rest.UsersResource;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import java.util.List;

/** Describes and changes topics, nodes, the quorum, users, ACLs and quotas, over REST and the Kafka protocol. */
public final class Admin implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            List.of(),
            node -> new Admin(node.platform(), node.extensions(), node.broker().damage()));

    public Admin(Platform platform, Extensions extensions, PartitionDamage damage) {
        ClusterDenials denials =
                new ClusterDenials(platform.nodeId(), platform.security().denials(), platform.net(), platform::nodeIds);
        extensions.kafkaApis(AdminApis.of(platform, extensions));
        extensions.resources(() -> List.of(
                new TopicsResource(platform),
                new TopicConfigsResource(platform),
                new PartitionsResource(platform),
                new ElectionsResource(platform),
                new ReassignmentsResource(platform),
                new NodesResource(platform),
                new RaftResource(platform),
                new UsersResource(platform),
                new AclsResource(platform),
                new QuotasResource(platform),
                new DamageResource(platform, damage, extensions.lossListeners()),
                new DenialsResource(denials)));
    }
}
