package io.jofka.node.admin;

import io.jofka.node.admin.kafka.AdminApis;
import io.jofka.node.admin.rest.AclsResource;
import io.jofka.node.admin.rest.BalanceResource;
import io.jofka.node.admin.rest.ClusterDenials;
import io.jofka.node.admin.rest.ClusterStartValues;
import io.jofka.node.admin.rest.DamageResource;
import io.jofka.node.admin.rest.DenialsResource;
import io.jofka.node.admin.rest.ElectionsResource;
import io.jofka.node.admin.rest.GapRecorder;
import io.jofka.node.admin.rest.NodesResource;
import io.jofka.node.admin.rest.PartitionsResource;
import io.jofka.node.admin.rest.QuotasResource;
import io.jofka.node.admin.rest.RaftResource;
import io.jofka.node.admin.rest.ReassignmentsResource;
import io.jofka.node.admin.rest.ResilienceResource;
import io.jofka.node.admin.rest.StoppableService;
import io.jofka.node.admin.rest.TopicConfigsResource;
import io.jofka.node.admin.rest.TopicsResource;
import io.jofka.node.admin.rest.UsersResource;
import io.jofka.node.balance.BalanceConfig;
import io.jofka.node.balance.BalancerService;
import io.jofka.node.balance.MoveRate;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.resilience.ClusterResilience;
import io.jofka.node.server.Extensions;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import java.util.List;

/** Describes and changes topics, nodes, the quorum, users, ACLs and quotas, over REST and the Kafka protocol. Runs the balancer. */
public final class Admin implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            BalanceConfig.SETTINGS,
            List.of(
                    TopicsResource.class,
                    TopicConfigsResource.class,
                    PartitionsResource.class,
                    ElectionsResource.class,
                    ReassignmentsResource.class,
                    BalanceResource.class,
                    NodesResource.class,
                    ResilienceResource.class,
                    RaftResource.class,
                    UsersResource.class,
                    AclsResource.class,
                    QuotasResource.class,
                    DamageResource.class,
                    DenialsResource.class),
            node -> {
                BalanceConfig balance = BalanceConfig.of(node.settings());
                node.broker().defaultMoveRate(new MoveRate(node.platform().nodeId(), balance));
                node.broker().onOffsetGap(new GapRecorder(node.platform())::record);
                return new Admin(
                        node.platform(), node.extensions(), node.broker().damage(), balance);
            });

    private final BalancerService balancing;

    public Admin(Platform platform, Extensions extensions, PartitionDamage damage, BalanceConfig balance) {
        this.balancing = new BalancerService(platform, extensions, balance);
        ClusterResilience resilience = new ClusterResilience(platform);
        ClusterDenials denials =
                new ClusterDenials(platform.nodeId(), platform.security().denials(), platform.net(), platform::nodeIds);
        extensions.kafkaApis(AdminApis.of(platform, extensions));
        extensions.service(StoppableService.PATH, new StoppableService(resilience));
        extensions
                .provide(BalancerService.class, balancing)
                .provide(ClusterResilience.class, resilience)
                .provide(PartitionDamage.class, damage)
                .provide(ClusterStartValues.class, new ClusterStartValues(platform))
                .provide(ClusterDenials.class, denials);
    }

    @Override
    public void start() {
        balancing.start();
    }

    @Override
    public void close() {
        balancing.close();
    }
}
