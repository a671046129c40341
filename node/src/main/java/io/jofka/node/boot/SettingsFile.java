package io.jofka.node.boot;

import io.jofka.api.TextFiles;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/** Reads {@code jofka.yaml} as editors save it, and reports the line of an error. */
record SettingsFile(Path path, Map<String, String> values, List<String> warnings) {
    private static final Pattern STRANGE_SPACE = Pattern.compile("[\\p{Z}\\p{Cf}&&[^ ]]");

    private static final String DATA = "jofka.data-dir";

    static SettingsFile read(Path file) {
        String text;
        try {
            text = TextFiles.read(file);
        } catch (IOException failure) {
            throw new Settings.BadSettings(List.of(String.valueOf(failure.getMessage())));
        }
        List<YamlValues.Entry> entries;
        try {
            entries = YamlValues.of(text);
        } catch (RuntimeException failure) {
            throw rejected(file, reason(failure, text));
        }
        Map<String, YamlValues.Entry> byKey = new LinkedHashMap<>();
        List<String> warnings = new ArrayList<>();
        for (YamlValues.Entry entry : entries) {
            YamlValues.Entry before = byKey.put(entry.key(), entry);
            if (before != null && !before.value().equals(entry.value()) && !SettingKeyCheck.isPrefix(entry.key())) {
                String twice =
                        file + " sets " + entry.key() + " twice, in lines " + before.line() + " and " + entry.line();
                if (SettingKeyCheck.isCritical(entry.key())) {
                    throw new Settings.BadSettings(List.of(twice + "; remove one of them"));
                }
                warnings.add(twice + "; the last one applies");
            }
        }
        requireSameData(file, byKey.get(DATA));
        Map<String, String> values = new LinkedHashMap<>();
        byKey.forEach((key, entry) -> values.put(key, entry.value()));
        requireSpaceAfterColon(file, text, values);
        return new SettingsFile(file, withoutEmptyGroups(values), List.copyOf(warnings));
    }

    /** Earlier versions dropped a section that was repeated, and kept their data in the default folder. */
    private static void requireSameData(Path file, YamlValues.@Nullable Entry data) {
        Path usual = Path.of(SettingsTable.byKey(DATA).defaultValue());
        if (data != null
                && data.isRepeated()
                && Files.isDirectory(usual.resolve("metadata"))
                && !Files.isDirectory(Path.of(data.value(), "metadata"))) {
            throw new Settings.BadSettings(List.of(file + " sets " + DATA + " in line " + data.line()
                    + ", in a section that appears twice, but the data is in " + usual.toAbsolutePath()
                    + ". Move the data, or remove that line"));
        }
    }

    /** A group may be empty, for example because all its lines are comments. */
    private static Map<String, String> withoutEmptyGroups(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(entry -> !SettingKeyCheck.isPrefix(entry.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Without a space after its colon, the first line below {@code server:} is the value of {@code server} in YAML. */
    private static void requireSpaceAfterColon(Path file, String text, Map<String, String> values) {
        values.forEach((key, value) -> {
            if (!value.isBlank() && SettingKeyCheck.isPrefix(key)) {
                throw rejected(
                        file,
                        strangeSpace(text, 1, Integer.MAX_VALUE)
                                .orElse(key + " has the value '" + value.replaceFirst("(?s)(-key[:=]).*", "$1***")
                                        + "' instead of settings; write a space after each colon"));
            }
        });
    }

    private static String reason(RuntimeException failure, String text) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
                String problem = String.valueOf(marked.getProblem());
                int line = marked.getProblemMark().getLine() + 1;
                // YAML detects the unexpected continuation of a value one line too late
                return strangeSpace(text, Math.max(1, line - 1), line)
                        .orElse("line " + line + ": "
                                + (problem.contains("TAB")
                                        ? "it is indented with a tab; YAML allows only spaces"
                                        : problem));
            }
        }
        return strangeSpace(text, 1, Integer.MAX_VALUE)
                .orElse(
                        text.contains("=")
                                ? "it must contain lines of the form key: value, not key=value"
                                : "it must contain lines of the form key: value");
    }

    /** Finds the first of these lines with a character that looks like a space but is not one for YAML. */
    private static Optional<String> strangeSpace(String text, int first, int last) {
        String[] lines = text.split("\n", -1);
        for (int line = first; line <= Math.min(last, lines.length); line++) {
            Matcher found = STRANGE_SPACE.matcher(lines[line - 1]);
            if (found.find()) {
                return Optional.of(String.format(
                        Locale.ROOT,
                        "line %d has the character U+%04X, which only looks like a space",
                        line,
                        found.group().codePointAt(0)));
            }
        }
        return Optional.empty();
    }

    private static Settings.BadSettings rejected(Path file, String reason) {
        return new Settings.BadSettings(List.of(file + " cannot be read as YAML: " + reason));
    }
}
