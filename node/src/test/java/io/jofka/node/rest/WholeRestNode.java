package io.jofka.node.rest;

import io.jofka.node.admin.Admin;
import io.jofka.node.admin.TestAdmin;
import io.jofka.node.common.NoNetwork;
import io.jofka.node.common.SystemClock;
import io.jofka.node.demo.DemoLoads;
import io.jofka.node.groups.Groups;
import io.jofka.node.groups.rest.member.MemoryGroups;
import io.jofka.node.lab.LabService;
import io.jofka.node.lab.TestLabs;
import io.jofka.node.live.LiveConfig;
import io.jofka.node.live.LivePlane;
import io.jofka.node.observe.Observe;
import io.jofka.node.proxy.RestProxy;
import io.jofka.node.queues.NoQueues;
import io.jofka.node.queues.Queues;
import io.jofka.node.records.Records;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.registry.Registry;
import io.jofka.node.transactions.Transactions;
import io.jofka.node.transactions.coordinator.ClusterCoordinators;
import io.jofka.node.transactions.rest.MemoryTransactions;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The REST API of records, administration, groups, transactions and live data, on fakes. */
public final class WholeRestNode extends RestNode {
    static final List<Class<?>> BEANS = Stream.of(
                    Admin.TYPE.beans(),
                    Groups.TYPE.beans(),
                    Transactions.TYPE.beans(),
                    Queues.TYPE.beans(),
                    Observe.BEANS)
            .flatMap(List::stream)
            .toList();

    final MemoryGroups groups = new MemoryGroups(cluster);
    final MemoryTransactions transactions = new MemoryTransactions(cluster);
    final LivePlane live;
    private Optional<RestProxy> proxy = Optional.empty();

    public WholeRestNode() {
        this(Optional.of(TestLabs.ofOne(FakeCluster.NODE, List.of(FakeCluster.NODE, FakeCluster.NODE + 1))), false);
    }

    /** @param login whether callers must log in */
    public WholeRestNode(Optional<LabService> lab, boolean login) {
        this(lab, login, new LivePlane(FakeCluster.NODE, new SystemClock(), LiveConfig.defaults()));
    }

    private WholeRestNode(Optional<LabService> lab, boolean login, LivePlane live) {
        super(login, live.clusterMetrics());
        this.live = live;
        log.admitting(transactions::admit);
        live.start(cluster, cluster, cluster, groups, () -> 0, new NoNetwork(), _ -> false);
        with(BEANS, _ -> {
            Records records = new Records(
                    platform,
                    extensions,
                    IdempotencyConfig.defaults(),
                    () -> 0,
                    Path.of(System.getProperty("java.io.tmpdir")));
            TestAdmin.serve(platform, extensions);
            Groups.serve(platform, extensions, groups);
            Transactions.serveRest(platform, extensions, new ClusterCoordinators(groups, transactions), records);
            NoQueues.serve(platform, extensions, groups);
            Registry.Services registry = Registry.serve(platform, extensions, 1 << 20, false);
            proxy = Optional.of(new RestProxy(
                    platform,
                    extensions,
                    records.compatibleProduce(),
                    groups,
                    registry.schemas(),
                    new RestProxy.Config(10, 600_000, "")));
            DemoLoads demo =
                    new DemoLoads(FakeCluster.NODE, new SystemClock(), live.events(), new NoNetwork(), List::of);
            Observe.serve(platform, extensions, live, demo, lab, new PrometheusRegistry());
        });
    }

    @Override
    public void close() {
        super.close();
        proxy.ifPresent(RestProxy::close);
        live.close();
        groups.close();
    }
}
