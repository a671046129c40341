package io.jofka.node.admin;

import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.kafka.handler.AdminApis;
import io.jofka.node.rest.admin.AclsResource;
import io.jofka.node.rest.admin.ClusterDenials;
import io.jofka.node.rest.admin.DamageResource;
import io.jofka.node.rest.admin.DenialsResource;
import io.jofka.node.rest.admin.ElectionsResource;
import io.jofka.node.rest.admin.NodesResource;
import io.jofka.node.rest.admin.PartitionsResource;
import io.jofka.node.rest.admin.QuotasResource;
import io.jofka.node.rest.admin.RaftResource;
import io.jofka.node.rest.admin.ReassignmentsResource;
import io.jofka.node.rest.admin.TopicConfigsResource;
import io.jofka.node.rest.admin.TopicsResource;
import io.jofka.node.rest.admin.UsersResource;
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
        extensions.kafkaApis(AdminApis.of(platform, extensions::kafkaLevels));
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
