package io.jofka.node.boot;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;
import org.jspecify.annotations.Nullable;

/**
 * The sources of settings, lowest priority first: the table's defaults (50), META-INF/microprofile-config.properties
 * (100), the keys derived for Helidon (110), {@code jofka.yaml} (250), files named by environment variables (290),
 * environment variables (300), system properties (400). MicroProfile Config's rules apply.
 */
public final class SettingsSources implements ConfigSourceProvider {
    private static final System.Logger LOGGER = System.getLogger(SettingsSources.class.getName());
    private static final String FILE_KEY = "jofka.config";
    private static final String FILE_VARIABLE = "JOFKA_CONFIG";
    private static final String DEFAULTS = "Jofka defaults";
    private static final int DEFAULTS_ORDINAL = 50;
    private static final int HELIDON_ORDINAL = 110;
    private static final int FILE_ORDINAL = 250;
    private static final int VALUE_FILES_ORDINAL = 290;
    private static final int CORRECTION_ORDINAL = 350;

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader loader) {
        Path file = file();
        List<ConfigSource> sources = new ArrayList<>();
        sources.add(new Values(DEFAULTS, DEFAULTS_ORDINAL, defaults()));
        Map<String, String> fromFile = Files.exists(file) ? SettingsFile.read(file) : Map.of();
        if (!fromFile.isEmpty()) {
            sources.add(new Values(file.toString(), FILE_ORDINAL, fromFile));
        }
        Map<String, String> single = ValueFiles.read(System.getenv());
        if (!single.isEmpty()) {
            sources.add(new Values("files named by environment variables", VALUE_FILES_ORDINAL, single));
        }
        Map<String, String> belowEnvironment = new HashMap<>(fromFile);
        belowEnvironment.putAll(single);
        Map<String, String> corrected = withoutInjected(belowEnvironment);
        if (!corrected.isEmpty()) {
            sources.add(new Values("settings hidden by service variables", CORRECTION_ORDINAL, corrected));
        }
        sources.add(new Values(
                "for Helidon", HELIDON_ORDINAL, Map.of("server.host", raw("server.address", belowEnvironment))));
        return sources;
    }

    /** The value of one of our keys by the priority of the sources, before there is a configuration. */
    private static String raw(String key, Map<String, String> belowEnvironment) {
        return Optional.ofNullable(System.getProperty(key))
                .or(() -> Optional.ofNullable(System.getenv(SettingKeyCheck.environmentName(key)))
                        .filter(value -> !ServiceVariables.isInjected(value)))
                .or(() -> Optional.ofNullable(belowEnvironment.get(key)))
                .orElse(SettingsTable.byKey(key).defaultValue());
    }

    /** For each setting whose environment variable Kubernetes has set, the value without that variable. */
    private static Map<String, String> withoutInjected(Map<String, String> belowEnvironment) {
        Map<String, String> values = new HashMap<>();
        injected().keySet().forEach(setting -> values.put(setting.key(), raw(setting.key(), belowEnvironment)));
        return values;
    }

    /** The settings whose environment variable Kubernetes has set, with that variable's value. */
    private static Map<Setting, String> injected() {
        Map<Setting, String> found = new LinkedHashMap<>();
        for (Setting setting : SettingsTable.ALL) {
            String variable = System.getenv(SettingKeyCheck.environmentName(setting.key()));
            if (variable != null && ServiceVariables.isInjected(variable)) {
                found.put(setting, variable);
            }
        }
        return found;
    }

    /** The file that is named explicitly. */
    private static Optional<String> named() {
        return Optional.ofNullable(System.getProperty(FILE_KEY))
                .or(() -> Optional.ofNullable(System.getenv(FILE_VARIABLE)))
                .filter(name -> !name.isBlank());
    }

    private static Path file() {
        return Path.of(named().orElse("jofka.yaml"));
    }

    /** Validates all settings, and checks that an explicitly named file exists. */
    static Settings read(Config config) {
        List<String> faults = new ArrayList<>();
        named().filter(name -> !Files.isReadable(Path.of(name)))
                .ifPresent(name -> faults.add("the file " + name + ", named by "
                        + (System.getProperty(FILE_KEY) == null ? FILE_VARIABLE : "-D" + FILE_KEY)
                        + ", does not exist or cannot be read"));
        System.getenv()
                .forEach((name, value) ->
                        SettingKeyCheck.environmentFault(name, value).ifPresent(faults::add));
        if (!faults.isEmpty()) {
            throw new Settings.BadSettings(faults);
        }
        injected()
                .forEach((setting, value) -> LOGGER.log(
                        System.Logger.Level.WARNING,
                        ServiceVariables.ignored(SettingKeyCheck.environmentName(setting.key()), value)));
        Set<String> names = new LinkedHashSet<>();
        for (ConfigSource source : config.getConfigSources()) {
            names.addAll(source.getPropertyNames());
        }
        names.remove(FILE_KEY);
        return Settings.read(
                key -> config.getOptionalValue(key, String.class)
                        .filter(_ -> !DEFAULTS.equals(config.getConfigValue(key).getSourceName())),
                names);
    }

    private static Map<String, String> defaults() {
        Map<String, String> values = new HashMap<>();
        for (Setting setting : SettingsTable.ALL) {
            if (!setting.defaultValue().isEmpty()) {
                values.put(setting.key(), setting.defaultValue());
            }
        }
        return Map.copyOf(values);
    }

    private record Values(String name, int ordinal, Map<String, String> values) implements ConfigSource {
        @Override
        public Map<String, String> getProperties() {
            return values;
        }

        @Override
        public Set<String> getPropertyNames() {
            return values.keySet();
        }

        @Override
        public @Nullable String getValue(String key) {
            return values.get(key);
        }

        @Override
        public String getName() {
            return name;
        }

        @Override
        public int getOrdinal() {
            return ordinal;
        }
    }
}
