package io.jofka.node.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds misspelled or misplaced settings. Each is an error if the node could lose data or be open without
 * the setting, and otherwise a warning.
 */
final class StraySettings {
    private static final Pattern OTHER_FILE = Pattern.compile("(?i)jofka\\.(ya?ml|properties|conf)(\\.txt)?");

    private final List<String> faults = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    List<String> faults() {
        return faults;
    }

    List<String> warnings() {
        return warnings;
    }

    void report(String key, String message) {
        (SettingKeyCheck.isCritical(key) ? faults : warnings).add(message);
    }

    /** A key of the settings file or of the command line. */
    void key(String key, String source) {
        SettingKeyCheck.Kind kind = SettingKeyCheck.classify(key);
        if (kind == SettingKeyCheck.Kind.WEB_SERVER) {
            ofWebServer(key, source);
        } else if (kind == SettingKeyCheck.Kind.FOREIGN) {
            Optional<String> meant = SettingKeyCheck.intendedKey(key);
            report(
                    meant.orElse(""),
                    key + " in " + source + " is not a known key"
                            + meant.map(known -> " (did you mean " + known + "?)")
                                    .orElse(" and has no effect"));
        }
    }

    private void ofWebServer(String key, String source) {
        if (key.startsWith("server.sockets") || key.equals("server.bind-address")) {
            faults.add(key + " in " + source + " would open a port that the node does not check; use server.address");
        } else if (key.equals("server.host")) {
            warnings.add(key + " in " + source + " has no effect: use server.address");
        } else {
            warnings.add(key + " in " + source
                    + " is an option of the web server, which the node's own settings may override; see "
                    + (key.startsWith("server.tls") ? "jofka.tls.dir" : "jofka.rest.* in docs/reference/config.md"));
        }
    }

    void variable(String name, String value) {
        SettingKeyCheck.environmentFault(name, value).ifPresent(faults::add);
        if (name.equals("SERVER_HOST") || name.equals("SERVER_BIND_ADDRESS")) {
            ofWebServer(name.equals("SERVER_HOST") ? "server.host" : "server.bind-address", "the variable " + name);
        } else if (!ServiceVariables.describesService(name, value) && !IneffectiveSettings.isReported(name)) {
            SettingKeyCheck.intendedVariable(name)
                    .ifPresent(meant -> warnings.add(
                            "the environment variable " + name + " has no effect (did you mean " + meant + "?)"));
        }
    }

    /** Files in the working directory that look like the settings file, but are not the one that is read. */
    void files(Path read) {
        try (Stream<Path> files = Files.list(Path.of(""))) {
            files.filter(file -> OTHER_FILE.matcher(file.toString()).matches())
                    .filter(file ->
                            !file.toAbsolutePath().equals(read.toAbsolutePath().normalize()))
                    .forEach(
                            file -> warnings.add(file.toAbsolutePath() + " is not read: the settings file is " + read));
        } catch (IOException e) {
            // a service may have a working directory that it cannot list
        }
    }
}
