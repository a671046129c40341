package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.links.kafka.SourceAdmin.BrokerSetting;
import io.jofka.node.metadata.config.KafkaBrokerKeys;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Compares the settings of a source's broker with those that have an effect here, which it has by Kafka's names. Pure. */
record BrokerComparison(Map<String, Local> here) {
    /** They name a node, or only tune it. */
    private static final Pattern IGNORED = Pattern.compile(
            "(node|broker|process|controller|metadata|replica|leader|follower|queued|recovery|security)\\..*|listeners|log\\.dirs?"
                    + "|offsets\\.topic\\..*|.*(heartbeat|check|checkpoint)\\.interval\\.ms|.*\\.(backoff|delay)\\.ms|group\\.(consumer|streams)\\.(min|max)\\..*\\.ms");

    /** Those without an effect here that clients notice. */
    private static final Pattern NOTICED = Pattern.compile(
            "super\\.users|.*policy\\.class\\.name|principal\\.builder\\.class|ssl\\.(principal.*|client\\.auth)|sasl\\.kerberos\\.service\\.name"
                    + "|delegation\\.token\\.secret\\.key|client\\.quota.*|max\\.connection.*|group\\.(share\\..*|.*max\\.size)|unclean.*enable");

    /** @param value in the unit of Kafka's name */
    record Local(String setting, String value) {}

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
        Local local = here.get(name);
        if (local == null) {
            String remedy = "Check whether clients depend on it"
                    + KafkaBrokerKeys.advice(name).map(": "::concat).orElse("") + ".";
            return Optional.of(
                            Finding.note("broker-setting-ignored", name, has + ", which has no effect here.", remedy))
                    .filter(_ -> !one.isDefault()
                            && NOTICED.matcher(name).matches()
                            && !one.value().equals(Optional.of("false")));
        }
        Optional<String> wanted = one.value().map(value -> inMs(name, value));
        String own = here.containsKey(local.setting())
                ? here.getOrDefault(local.setting(), local).value()
                : inMs(name, local.value());
        String same = wanted.filter(_ -> !name.equals(local.setting()))
                .map(value -> ", which is " + local.setting() + "=" + value)
                .orElse("");
        String message = has + same + ". This cluster has " + local.setting() + "=" + own + ".";
        return Optional.of(Finding.note(
                        "broker-setting-differs", name, message, "If clients depend on it, change it on every node."))
                .filter(_ -> seen.add(local.setting())
                        && wanted.filter(own::equalsIgnoreCase).isEmpty());
    }

    private static String inMs(String name, String value) {
        long unit = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
        return unit > 1 && value.matches("-?\\d{1,10}")
                ? Long.toString(Math.max(-1, Long.parseLong(value) * unit))
                : value;
    }
}
