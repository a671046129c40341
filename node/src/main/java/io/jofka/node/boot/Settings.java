package io.jofka.node.boot;

import io.jofka.api.Units;
import io.jofka.node.metadata.ConfigKey;
import io.jofka.node.metadata.NodeConfigKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** All settings of a node, each validated once at startup. Immutable. */
final class Settings {
    private final Map<String, String> values;
    private final Map<String, String> brokerConfigs;
    private final Map<String, String> givenAs;
    private final List<String> warnings;

    private Settings(
            Map<String, String> values,
            Map<String, String> brokerConfigs,
            Map<String, String> givenAs,
            List<String> warnings) {
        this.givenAs = givenAs;
        this.values = Map.copyOf(values);
        this.brokerConfigs = Map.copyOf(brokerConfigs);
        this.warnings = List.copyOf(warnings);
    }

    /**
     * Reads every known key and rejects unknown ones.
     *
     * @param lookup returns the value of a key, if the operator has set it
     * @param named keys that any source sets, to find misspelled ones
     * @throws BadSettings with every fault found, not only the first
     */
    static Settings read(Function<String, Optional<String>> lookup, Iterable<String> named) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> faults = new ArrayList<>();
        for (Setting setting : SettingsTable.ALL) {
            lookup.apply(setting.key()).ifPresent(value -> {
                setting.fault(value).ifPresent(fault -> faults.add(setting.key() + "=" + value + " " + fault));
                values.put(setting.key(), value);
            });
        }
        for (String key : named) {
            SettingKeyCheck.fault(key).ifPresent(faults::add);
        }
        Map<String, String> brokerConfigs = dynamicConfigs(lookup, faults);
        if (!faults.isEmpty()) {
            throw new BadSettings(faults);
        }
        // only its value for the whole cluster has an effect, so no other may be shown
        brokerConfigs.remove(NodeConfigKeys.SECURITY_MODE);
        KafkaSettings kafka = new KafkaSettings(lookup, values, brokerConfigs);
        Set<String> read = new HashSet<>(kafka.read());
        read.addAll(brokerConfigs.keySet());
        List<String> warnings = new ArrayList<>(kafka.warnings());
        warnings.addAll(
                IneffectiveSettings.warnings(named, read, new Settings(values, brokerConfigs, Map.of(), List.of())));
        return new Settings(values, brokerConfigs, kafka.givenAs(), warnings);
    }

    /** Kafka's broker configs that are set, such as {@code log.retention.ms}; validated like later changes to them. */
    private static Map<String, String> dynamicConfigs(Function<String, Optional<String>> lookup, List<String> faults) {
        Map<String, String> values = new LinkedHashMap<>();
        for (ConfigKey key : NodeConfigKeys.table().keys()) {
            lookup.apply(key.name())
                    .map(text -> Units.ofConfig(key.name(), text))
                    .ifPresent(value -> {
                        key.problem(value).ifPresent(wrong -> faults.add(key.name() + " " + wrong));
                        values.put(key.name(), value.strip());
                    });
        }
        return values;
    }

    /** The settings that have only Kafka's names, such as the defaults of topics, as far as they were given. */
    Map<String, String> brokerConfigs() {
        return brokerConfigs;
    }

    /** For the operator: settings that have no effect, or another value than was given. */
    List<String> warnings() {
        return warnings;
    }

    Settings withWarnings(List<String> more) {
        return new Settings(
                values,
                brokerConfigs,
                givenAs,
                Stream.concat(more.stream(), warnings.stream()).distinct().toList());
    }

    /** Whether the key was given, under any of its names. */
    boolean isSet(String key) {
        return values.containsKey(key) || brokerConfigs.containsKey(key);
    }

    /** The name under which the key was given: its own, or one of Kafka's. */
    String givenAs(String key) {
        return givenAs.getOrDefault(key, key);
    }

    /** That name in parentheses, if it is another one. */
    String origin(String key) {
        return givenAs.containsKey(key) ? " (" + givenAs(key) + ")" : "";
    }

    String text(String key) {
        return values.getOrDefault(key, SettingsTable.byKey(key).defaultValue());
    }

    boolean flag(String key) {
        return text(key).equals("true");
    }

    int integer(String key) {
        return Math.toIntExact(number(key));
    }

    /** The value of a number, the milliseconds of a duration or the bytes of a size. */
    long number(String key) {
        Setting setting = SettingsTable.byKey(key);
        return setting.parse(text(key));
    }

    Path path(String key) {
        return Path.of(text(key)).toAbsolutePath().normalize();
    }

    /** Keys whose value differs from the default, as {@code key=value}, in table order. */
    List<String> changed() {
        Stream<String> own = SettingsTable.ALL.stream()
                .filter(setting -> !setting.defaultValue().equals(text(setting.key())))
                .map(setting -> setting.key() + "=" + text(setting.key()) + origin(setting.key()));
        Stream<String> defaults = brokerConfigs.entrySet().stream()
                .map(entry -> entry + origin(entry.getKey()))
                .sorted();
        return Stream.concat(own, defaults).toList();
    }

    /** An invalid configuration, which keeps the node from starting. */
    static final class BadSettings extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient List<String> faults;

        BadSettings(List<String> faults) {
            super("Invalid configuration:\n  " + String.join("\n  ", faults));
            this.faults = List.copyOf(faults);
        }

        List<String> faults() {
            return faults;
        }
    }
}
