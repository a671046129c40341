package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.kafka.StartConfig;
import io.jofka.node.links.kafka.SourceAdmin.BrokerSetting;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.KafkaAdvice;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the settings of a source's broker with those that have an effect here, which it has by Kafka's names. Pure. */
record BrokerComparison(Map<String, Local> here) {
    /** They name a node, or only tune it. */
    private static final Pattern IGNORED = Pattern.compile(
            "(auto\\.leader|controlled|fetch|node|broker|process|controller|metadata|replica|leader|follower|queued|recovery|security)\\..*|listeners|log\\.dirs?"
                    + "|offsets\\.topic\\..*|.*(heartbeat|check|checkpoint)\\.interval\\.ms|.*\\.(backoff|delay)\\.ms|group\\.(consumer|streams)\\.(min|max)\\..*\\.ms");

    /** Those without an effect here that clients notice. */
    private static final Pattern NOTICED = Pattern.compile(
            "super\\.users|.*policy\\.class\\.name|principal\\.builder\\.class|ssl\\.(principal.*|client\\.auth)|sasl\\.kerberos\\.service\\.name"
                    + "|delegation\\.token\\.secret\\.key|client\\.quota.*|max\\.connection.*|group\\.(share\\..*|.*max\\.size)|unclean.*enable");

    /** @param value in the unit of Kafka's name */
    record Local(String setting, String value) {}

    static BrokerComparison with(Platform platform) {
        boolean allowIfNoAcl =
                platform.security().control().authorizer().policy().allowIfNoAcl();
        Map<String, Local> here = new HashMap<>();
        here.put("allow.everyone.if.no.acl.found", new Local("jofka.security.allow-if-no-acl", "" + allowIfNoAcl));
        for (StartConfig one : platform.kafka().startConfigs()) {
            // a flag can be derived from a setting of another type
            boolean hasOwnName = !one.setting().isEmpty() && one.type() != ConfigKey.ValueType.BOOLEAN;
            here.put(one.name(), new Local(hasOwnName ? one.setting() : one.name(), one.value()));
        }
        var configs = platform.metadata().configs();
        var image = platform.images().current();
        String id = Integer.toString(platform.nodeId());
        Stream.concat(configs.node(image, id).stream(), configs.otherBrokerKeys(image, id).stream())
                .filter(one -> one.key().effect() == ConfigKey.Effect.HONOURED)
                .forEach(one -> here.put(one.key().name(), new Local(one.key().name(), one.value())));
        return new BrokerComparison(here);
    }

    List<Finding> of(List<BrokerSetting> broker) {
        Set<String> seen = new HashSet<>();
        // in this order, milliseconds override minutes, and these override hours
        return broker.stream()
                .sorted(Comparator.comparing(BrokerSetting::name).reversed())
                .filter(one -> !IGNORED.matcher(one.name()).matches())
                .flatMap(one -> compare(one, seen).stream())
                .toList()
                .reversed();
    }

    private Optional<Finding> compare(BrokerSetting one, Set<String> seen) {
        String name = one.name();
        String has = "The source has " + name + one.value().map("="::concat).orElse(" with a value that it hides");
        String advice = KafkaAdvice.of(name).map(": "::concat).orElse("") + ".";
        Local local = here.get(name);
        if (local == null) {
            boolean isSet = !one.isDefault() && !one.value().equals(Optional.of("false"));
            String remedy = "Check whether clients depend on it" + advice;
            var note = Finding.note("broker-setting-ignored", name, has + ", which has no effect here.", remedy);
            return Optional.of(note).filter(_ -> isSet && NOTICED.matcher(name).matches());
        }
        String setting = local.setting();
        Optional<String> wanted = one.value().map(value -> inMs(name, value));
        String own = inMs(
                here.containsKey(setting) ? setting : name,
                here.getOrDefault(setting, local).value());
        String same = name.equals(setting)
                ? ""
                : wanted.map((", which is " + setting + "=")::concat).orElse("");
        String message = has + same + ". This cluster has " + setting + "=" + own + ".";
        String remedy = "If clients depend on it, change it on every node" + advice;
        return Optional.of(Finding.note("broker-setting-differs", name, message, remedy))
                .filter(_ -> seen.add(setting) && !own.equalsIgnoreCase(wanted.orElse("")));
    }

    private static String inMs(String name, String value) {
        long unit = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
        return unit > 1 && value.matches("-?\\d{1,10}")
                ? Long.toString(Math.max(-1, Long.parseLong(value) * unit))
                : value;
    }
}
