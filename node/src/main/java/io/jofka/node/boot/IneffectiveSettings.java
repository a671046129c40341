package io.jofka.node.boot;

import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.KafkaBrokerKeys;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.settings.KafkaAdvice;
import io.jofka.node.settings.Settings;
import io.jofka.node.storage.StorageConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of broker settings of Kafka that were given but have no effect. Never repeats a value: it may be a password. */
final class IneffectiveSettings {
    private static final String TLS = "jofka.tls.dir";

    /** By the name as an environment variable, which all spellings of a name have in common. */
    private static final Map<String, String> NAMES = Stream.concat(
                    KafkaBrokerKeys.names().stream(),
                    NodeConfigKeys.table().keys().stream().map(ConfigKey::name))
            .distinct()
            .collect(Collectors.toUnmodifiableMap(SettingKeyCheck::environmentName, Function.identity()));

    private static final String OF_LISTENER = SettingKeyCheck.environmentName(KafkaBrokerKeys.LISTENER_PREFIX);

    /** The names that {@link KafkaSettings} reads. */
    private static final List<String> HONOURED = honoured();

    private IneffectiveSettings() {}

    /**
     * @param named keys and environment variables that any source sets
     * @param read the names whose values the node has read
     */
    static List<String> warnings(Iterable<String> named, Set<String> read, Settings settings) {
        Set<String> warnings = new TreeSet<>();
        Set<String> unprotected = new TreeSet<>();
        for (String given : named) {
            Optional<String> meant = intendedKey(given);
            if (meant.isEmpty()) {
                SettingKeyCheck.misspelt(given, HONOURED)
                        .ifPresent(name -> warnings.add(given + " has no effect (did you mean " + name + "?)"));
                continue;
            }
            String name = meant.get();
            if (!isHonoured(name)) {
                warnings.add(given + " has no effect"
                        + KafkaAdvice.of(name).map(": "::concat).orElse(""));
            } else if (!read.contains(name) || !isSpellingOf(name, given)) {
                warnings.add(given + " has no effect: set " + name + ", or the environment variable "
                        + SettingKeyCheck.environmentName(name) + ", to a value");
            }
            if (KafkaBrokerKeys.isSecurity(name) || NodeConfigKeys.SECURITY.contains(name)) {
                unprotected.add(given);
            }
        }
        long journalBytes = settings.number("jofka.log.journal-size");
        if (journalBytes > 0 && journalBytes < StorageConfig.MIN_JOURNAL_BYTES) {
            warnings.add("jofka.log.journal-size=" + journalBytes
                    + " is below 16KiB, which turns the journal off; is a unit such as MiB missing?");
        }
        List<String> all = new ArrayList<>(warnings);
        if (!unprotected.isEmpty()) {
            all.add("SECURITY: this node is NOT protected by " + String.join(", ", unprotected) + ". "
                    + protection(settings) + "; see docs/operate/security.md");
        }
        return all;
    }

    /** Whether {@link #warnings} knows the key or variable. */
    static boolean isReported(String given) {
        return intendedKey(given).isPresent();
    }

    /** Whether the key is the name of one of Kafka's settings, or an item of a list under that name. */
    static boolean isKafkaKey(String key) {
        return KafkaBrokerKeys.names().contains(withoutIndex(key)) || key.startsWith(KafkaBrokerKeys.LISTENER_PREFIX);
    }

    /** Also finds the variables of Kafka's container images, such as KAFKA_NUM_PARTITIONS, which a node does not read. */
    private static Optional<String> intendedKey(String given) {
        String variable = SettingKeyCheck.environmentName(withoutIndex(given));
        String bare = variable.replaceFirst("^KAFKA_(CFG_)?", "");
        return Stream.of(variable, bare, bare.replaceFirst(ValueFiles.SUFFIX + "$", ""))
                .flatMap(name -> Stream.ofNullable(
                        name.startsWith(OF_LISTENER) ? KafkaBrokerKeys.LISTENER_PREFIX : NAMES.get(name)))
                .findFirst();
    }

    private static String withoutIndex(String key) {
        return key.replaceFirst("\\.\\d+$", "");
    }

    /** The spellings that MicroProfile Config looks up. */
    private static boolean isSpellingOf(String name, String given) {
        return withoutIndex(given).equals(name)
                || given.equals(name.replace('.', '_'))
                || given.equals(SettingKeyCheck.environmentName(name));
    }

    private static List<String> honoured() {
        return Stream.of(
                        StartKeys.table().keys().stream().map(ConfigKey::name),
                        KafkaSettings.SYNONYMS.stream().map(KafkaSettings.Synonym::name),
                        KafkaSettings.COARSE.stream().map(KafkaSettings.Synonym::name),
                        Stream.of(KafkaSettings.RACK))
                .flatMap(Function.identity())
                .toList();
    }

    private static boolean isHonoured(String name) {
        return HONOURED.contains(name)
                || NodeConfigKeys.table()
                        .key(name)
                        .filter(key -> key.effect() == ConfigKey.Effect.HONOURED)
                        .filter(_ -> !NodeConfigKeys.SECURITY.contains(name))
                        .isPresent();
    }

    private static String protection(Settings settings) {
        return "Its own settings apply: " + AccessSettings.MODE + "=" + settings.text(AccessSettings.MODE)
                + (AccessSettings.requiresLoginByDefault(settings)
                        ? ""
                        : " (anyone may do everything, unless the cluster enforces ACLs)")
                + (settings.text(TLS).isEmpty() ? ", no TLS for clients" : ", TLS for clients")
                + ", jofka.peer.tls=" + settings.text("jofka.peer.tls");
    }
}
