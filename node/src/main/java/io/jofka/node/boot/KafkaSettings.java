package io.jofka.node.boot;

import io.jofka.api.Units;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.settings.Setting;
import io.jofka.node.settings.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Applies the broker settings of Kafka that are fixed at the start. A value that cannot be used causes a warning instead
 * of an error, since configurations with such values have always started.
 */
final class KafkaSettings {
    private static final long MINUTE_MS = 60_000;
    private static final long HOUR_MS = 3_600_000;

    /**
     * Kafka's name for a numeric setting.
     *
     * @param unit how many of the setting's units make one of Kafka's
     */
    record Synonym(String name, ValueType type, String setting, long unit) {}

    /** Of settings in {@link SettingsTable}. */
    static final List<Synonym> SYNONYMS = List.of(
            new Synonym("offsets.retention.minutes", ValueType.INT, "jofka.groups.offset-retention", MINUTE_MS),
            new Synonym("offsets.topic.num.partitions", ValueType.INT, "jofka.groups.partitions", 1),
            new Synonym("group.max.size", ValueType.INT, "jofka.groups.max-members", 1),
            new Synonym("transaction.max.timeout.ms", ValueType.INT, "jofka.transactions.max-timeout", 1),
            new Synonym("producer.id.expiration.ms", ValueType.INT, "jofka.log.producer-expiry", 1),
            new Synonym("log.retention.check.interval.ms", ValueType.LONG, "jofka.log.retention-interval", 1),
            new Synonym("log.cleaner.backoff.ms", ValueType.LONG, "jofka.log.compaction-interval", 1),
            new Synonym("log.flush.offset.checkpoint.interval.ms", ValueType.INT, "jofka.log.checkpoint-interval", 1),
            new Synonym("replica.lag.time.max.ms", ValueType.LONG, "jofka.replica.lag-max", 1),
            new Synonym("max.connections", ValueType.INT, "jofka.kafka.max-connections", 1),
            new Synonym("connections.max.idle.ms", ValueType.LONG, "jofka.kafka.idle", 1),
            new Synonym("controller.quorum.election.timeout.ms", ValueType.INT, "jofka.controller.election", 1),
            new Synonym("controller.quorum.fetch.timeout.ms", ValueType.INT, "jofka.controller.fetch", 1),
            new Synonym("broker.heartbeat.interval.ms", ValueType.INT, "jofka.controller.heartbeat", 1),
            new Synonym("broker.session.timeout.ms", ValueType.INT, "jofka.controller.session", 1),
            new Synonym(
                    "leader.imbalance.check.interval.seconds",
                    ValueType.LONG,
                    "jofka.controller.balance-interval",
                    1_000),
            new Synonym(
                    "metadata.log.max.record.bytes.between.snapshots",
                    ValueType.LONG,
                    "jofka.controller.snapshot-bytes",
                    1),
            new Synonym(
                    "metadata.log.max.snapshot.interval.ms", ValueType.LONG, "jofka.controller.snapshot-interval", 1));

    /** Of topic defaults, in coarser units. The finest one that is set applies. */
    static final List<Synonym> COARSE = List.of(
            new Synonym("log.retention.minutes", ValueType.INT, "log.retention.ms", MINUTE_MS),
            new Synonym("log.retention.hours", ValueType.INT, "log.retention.ms", HOUR_MS),
            new Synonym("log.roll.hours", ValueType.INT, "log.roll.ms", HOUR_MS));

    static final String RACK = "broker.rack";

    private final Function<String, Optional<String>> lookup;
    private final Map<String, String> values;
    private final Map<String, String> brokerConfigs;
    private final Map<String, String> setBy = new HashMap<>();
    private final Set<String> read = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();

    /**
     * Adds what Kafka's names say to the two maps.
     *
     * @param values settings of {@link SettingsTable} that were given under their own names
     * @param brokerConfigs valid settings of {@link NodeConfigKeys}
     */
    KafkaSettings(
            Function<String, Optional<String>> lookup, Map<String, String> values, Map<String, String> brokerConfigs) {
        this.lookup = lookup;
        this.values = values;
        this.brokerConfigs = brokerConfigs;
        SYNONYMS.forEach(this::apply);
        COARSE.forEach(this::applyCoarse);
        given(RACK).ifPresent(rack -> set(values, "jofka.rack", rack, RACK, rack::equals));
        StartKeys.table().keys().forEach(this::apply);
        StartKeys.limits().forEach(this::reconcile);
    }

    /** Kafka's names that were found and either applied or named in a warning. */
    Set<String> read() {
        return Set.copyOf(read);
    }

    /** Kafka's name by which a setting was given, by the key of the setting. */
    Map<String, String> givenAs() {
        return Map.copyOf(setBy);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private Optional<String> given(String name) {
        Optional<String> value = lookup.apply(name).map(text -> Units.ofConfig(name, text.strip()));
        value.ifPresent(_ -> read.add(name));
        return value;
    }

    private void apply(Synonym synonym) {
        Setting setting = SettingsTable.byKey(synonym.setting());
        IntegerRange range =
                new IntegerRange(Math.ceilDiv(setting.min(), synonym.unit()), setting.max() / synonym.unit());
        number(synonym.name(), range)
                .map(number -> number * synonym.unit())
                .ifPresent(number -> set(
                        values,
                        setting.key(),
                        Long.toString(number),
                        synonym.name(),
                        own -> setting.fault(own).isEmpty() && setting.parse(own) == number));
    }

    private void applyCoarse(Synonym synonym) {
        boolean unlimited = synonym.setting().equals("log.retention.ms");
        number(synonym.name(), new IntegerRange(unlimited ? Integer.MIN_VALUE : 1, Integer.MAX_VALUE))
                .map(number -> Long.toString(number < 0 ? -1 : number * synonym.unit()))
                .ifPresent(ms -> set(brokerConfigs, synonym.setting(), ms, synonym.name(), ms::equals));
    }

    private void set(Map<String, String> target, String key, String value, String name, Predicate<String> same) {
        String earlier = target.putIfAbsent(key, value);
        if (earlier == null) {
            setBy.put(key, name);
        } else if (!same.test(earlier)) {
            warnings.add(name + " has no effect: " + setBy.getOrDefault(key, key) + " is also set and overrides it");
        }
    }

    private void apply(ConfigKey key) {
        Optional<String> value = key.check() instanceof IntegerRange range
                ? number(key.name(), range).map(String::valueOf)
                : given(key.name()).map(text -> flag(key, text));
        value.ifPresent(text -> brokerConfigs.put(key.name(), text));
    }

    /** An invalid boolean, such as "no" or "off", counts as false and causes a warning. */
    private String flag(ConfigKey key, String text) {
        Optional<String> problem = key.problem(text);
        problem.ifPresent(wrong -> warnings.add(key.name() + " " + wrong + "; false applies"));
        return problem.isPresent() ? "false" : text.toLowerCase(Locale.ROOT);
    }

    /** Replaces a positive number by the nearest one in the range. Zero and less often mean "no limit" in Kafka. */
    private Optional<Long> number(String name, IntegerRange range) {
        return given(name).flatMap(text -> {
            Optional<String> problem = range.problem(text);
            if (problem.isEmpty()) {
                return Optional.of(Long.parseLong(text));
            }
            if (new IntegerRange(1, Long.MAX_VALUE).problem(text).isPresent()) {
                if (SettingKeyCheck.isCritical(name)) {
                    throw new Settings.BadSettings(List.of(name + " " + problem.get()));
                }
                warnings.add(name + " has no effect: it " + problem.get());
                return Optional.empty();
            }
            long nearest = Math.clamp(Long.parseLong(text), range.min(), range.max());
            warnings.add(name + " " + problem.get() + "; " + nearest + " applies");
            return Optional.of(nearest);
        });
    }

    /** A lower limit above the upper one would leave no valid value. */
    private void reconcile(StartKeys.Limits limits) {
        EffectiveConfigs configs = new EffectiveConfigs(0, brokerConfigs);
        int min = configs.startNumber(limits.min());
        int max = configs.startNumber(limits.max());
        if (min > max) {
            ConfigKey moved = brokerConfigs.containsKey(limits.min().name()) ? limits.max() : limits.min();
            int both = moved.equals(limits.max()) ? min : max;
            brokerConfigs.put(moved.name(), Integer.toString(both));
            warnings.add(limits.min().name() + " is above " + limits.max().name() + "; " + both + " applies for both");
        }
        String set = brokerConfigs.get(limits.limited());
        NodeConfigKeys.table()
                .key(limits.limited())
                .filter(key -> set != null && key.problem(set).isEmpty())
                .ifPresent(key -> {
                    EffectiveConfigs limited = new EffectiveConfigs(0, brokerConfigs);
                    String nearest = limited.withinLimits(key, limited.startValue(key));
                    if (Integer.parseInt(nearest) != limited.startNumber(key)) {
                        warnings.add(key.name() + " must be between "
                                + limits.min().name() + " and " + limits.max().name() + "; " + nearest + " applies");
                    }
                });
    }
}
