package io.jofka.node.boot;

import io.jofka.node.boot.ClusterSettings.Peer;
import io.jofka.node.kafka.BindAddress;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.StartConfig;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.settings.Settings;
import io.jofka.node.tier.TierSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The settings of a node under Kafka's names, so that Kafka's tools show what this node does. */
final class StartConfigs {
    private static final String ALWAYS = "";
    private static final String WEEK_MS = Long.toString(TimeUnit.DAYS.toMillis(7));

    private final Settings settings;
    private final Map<String, String> defaults;
    private final List<StartConfig> all = new ArrayList<>();

    private StartConfigs(Settings settings, Map<String, String> defaults) {
        this.settings = settings;
        this.defaults = defaults;
    }

    /** @param binds of the Kafka listeners */
    static List<StartConfig> of(Settings settings, List<BindAddress> binds, KafkaLimits limits) {
        Map<String, String> defaults = new StartConfigs(SettingsReader.read(_ -> Optional.empty(), List.of()), Map.of())
                .list(binds, limits).stream()
                        .filter(config -> !config.given())
                        .collect(Collectors.toMap(StartConfig::name, StartConfig::value));
        return new StartConfigs(settings, defaults).list(binds, limits);
    }

    private List<StartConfig> list(List<BindAddress> binds, KafkaLimits limits) {
        node();
        quorum();
        listeners(binds, limits);
        logs();
        honoured();
        return List.copyOf(all);
    }

    private void node() {
        ClusterSettings cluster = ClusterSettings.of(settings);
        String id = settings.text("server.node-id");
        text("node.id", ValueType.INT, id, "server.node-id");
        text("broker.id", ValueType.INT, id, "server.node-id");
        String roles = cluster.broker() && cluster.controller()
                ? "broker,controller"
                : cluster.broker() ? "broker" : "controller";
        text("process.roles", ValueType.LIST, roles, "server.roles");
        text("broker.rack", ValueType.STRING, settings.text("jofka.rack"), "jofka.rack");
        String data = settings.path("jofka.data-dir").resolve("log").toString();
        text("log.dirs", ValueType.LIST, data, "jofka.data-dir");
        text("log.dir", ValueType.STRING, data, "jofka.data-dir");
        text(
                "metadata.log.dir",
                ValueType.STRING,
                settings.path("jofka.data-dir").resolve("metadata").toString(),
                "jofka.data-dir");
    }

    private void quorum() {
        Map<Integer, Peer> voters = new TreeMap<>(ClusterSettings.of(settings).controllers());
        text(
                "controller.quorum.voters",
                ValueType.LIST,
                voters.entrySet().stream()
                        .map(voter -> voter.getKey() + "@" + voter.getValue().host() + ":"
                                + voter.getValue().port())
                        .collect(Collectors.joining(",")),
                "server.cluster.peers");
        text("auto.leader.rebalance.enable", ValueType.BOOLEAN, "true", ALWAYS);
        text("controlled.shutdown.enable", ValueType.BOOLEAN, "true", ALWAYS);
    }

    private void listeners(List<BindAddress> binds, KafkaLimits limits) {
        text(
                "listeners",
                ValueType.LIST,
                binds.stream()
                        .map(bind -> StartConfig.listener(bind, bind.host(), bind.port()))
                        .collect(Collectors.joining(",")),
                "server.address, jofka.kafka.port, jofka.kafka.outside and jofka.listeners");
        number("socket.request.max.bytes", ValueType.INT, "jofka.kafka.max-frame", 1);
        number("queued.max.request.bytes", ValueType.LONG, "jofka.kafka.max-in-flight", 1);
        text("fetch.max.bytes", ValueType.INT, Integer.toString(limits.maxFetchBytes()), ALWAYS);
    }

    private void logs() {
        KafkaSettings.COARSE.forEach(this::coarse);
        text("log.cleaner.enable", ValueType.BOOLEAN, "true", ALWAYS);
        text(
                "remote.log.storage.system.enable",
                ValueType.BOOLEAN,
                Boolean.toString(!settings.text(TierSettings.URL).isEmpty()),
                TierSettings.URL);
    }

    private void honoured() {
        KafkaSettings.SYNONYMS.forEach(each -> number(each.name(), each.type(), each.setting(), each.unit()));
        EffectiveConfigs configs = NodeConfigFactory.configs(settings);
        StartKeys.table().keys().forEach(key -> text(key.name(), key.type(), configs.startValue(key), key.name()));
    }

    /** Kafka's coarser name for a time in milliseconds; -1 means no limit. */
    private void coarse(KafkaSettings.Synonym synonym) {
        long ms = Long.parseLong(settings.brokerConfigs().getOrDefault(synonym.setting(), WEEK_MS));
        text(synonym.name(), synonym.type(), Long.toString(ms < 0 ? ms : ms / synonym.unit()), synonym.setting());
    }

    private void number(String name, ValueType type, String setting, long unit) {
        long effective = setting.equals("jofka.controller.heartbeat")
                ? NodeConfigFactory.heartbeats(settings).heartbeatMs()
                : settings.number(setting);
        text(name, type, Long.toString(effective / unit), setting);
    }

    private void text(String name, ValueType type, String value, String setting) {
        all.add(new StartConfig(
                name, type, value, setting, isStatic(setting), Optional.ofNullable(defaults.get(name))));
    }

    /** Tools show settings with a default only on request. Those that identify the node have no default in Kafka. */
    private boolean isStatic(String setting) {
        return settings.isSet(setting) || setting.startsWith("server.") || setting.equals("jofka.data-dir");
    }
}
