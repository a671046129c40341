package io.jofka.node.boot;

import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.observe.Observe;
import io.jofka.node.rest.resource.SessionResource;
import io.jofka.node.server.FeatureType;
import java.util.ArrayList;
import java.util.List;

/** The features of a node. Each may use those before it. */
final class Features {
    static final List<FeatureType> ALL = List.of(
            io.jofka.node.records.Records.TYPE,
            io.jofka.node.admin.Admin.TYPE,
            io.jofka.node.groups.Groups.TYPE,
            io.jofka.node.transactions.Transactions.TYPE,
            io.jofka.node.queues.Queues.TYPE,
            io.jofka.node.registry.Registry.TYPE,
            io.jofka.node.proxy.RestProxy.TYPE,
            io.jofka.node.tier.Tier.TYPE,
            io.jofka.node.backup.BackupFeature.TYPE,
            io.jofka.node.links.Links.TYPE);

    static final List<FeatureRules> RULES = ALL.stream().map(FeatureType::rules).toList();

    private Features() {}

    /** The bean classes of the platform and of all features. */
    static List<Class<?>> beans() {
        List<Class<?>> beans = new ArrayList<>(HealthChecks.BEANS);
        beans.add(SessionResource.class);
        beans.addAll(Observe.BEANS);
        ALL.forEach(type -> beans.addAll(type.beans()));
        return beans;
    }
}
