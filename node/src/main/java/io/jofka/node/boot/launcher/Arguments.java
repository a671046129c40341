package io.jofka.node.boot.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The arguments of a command.
 *
 * @param options by their names with dashes; a flag has an empty value
 * @param words all other arguments
 */
record Arguments(Map<String, String> options, List<String> words) {
    private static final Set<String> WITH_VALUE =
            Set.of("--dir", "--nodes", "--controllers", "--brokers", "--rest-port", "--kafka-port", "--peer-port");

    static Arguments parse(List<String> arguments) {
        Arguments parsed = new Arguments(new LinkedHashMap<>(), new ArrayList<>());
        for (Iterator<String> left = arguments.iterator(); left.hasNext(); ) {
            String argument = left.next();
            String[] parts = argument.split("=", 2);
            if (!argument.startsWith("--")) {
                parsed.words.add(argument);
            } else if (WITH_VALUE.contains(parts[0])) {
                parsed.put(parts[0], parts.length == 2 ? parts[1] : left.hasNext() ? left.next() : "");
            } else {
                parsed.put(argument, "");
            }
        }
        if ("".equals(parsed.options.get("--dir"))) {
            throw new LauncherFailure("--dir needs a folder");
        }
        return parsed;
    }

    private void put(String option, String value) {
        if (options.put(option, value) != null) {
            throw new LauncherFailure(option + " is given twice");
        }
    }

    /** Rejects all other options, except {@code --dir}. */
    void allow(String command, Set<String> allowed) {
        for (String option : options.keySet()) {
            if (!option.equals("--dir") && !allowed.contains(option)) {
                throw new LauncherFailure("'" + option + "' is not an option of " + command);
            }
        }
    }

    boolean has(String option) {
        return options.containsKey(option);
    }

    /** A positive number, or 0 if the option is missing. */
    int number(String option) {
        if (!has(option)) {
            return 0;
        }
        String value = options.getOrDefault(option, "");
        if (!value.matches("0*[1-9][0-9]{0,7}")) {
            throw new LauncherFailure(option + " needs a " + (option.endsWith("-port") ? "port" : "number"));
        }
        return Integer.parseInt(value);
    }

    /** The words from an index on, which must be settings. Nodes run in their own folders, so the settings file gets an absolute path. */
    Map<String, String> settings(int from) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String word : words.subList(from, words.size())) {
            if (!word.matches("[^-=].*=.*")) {
                throw new LauncherFailure("'" + word + "' is neither an option nor of the form key=value");
            }
            String[] parts = word.split("=", 2);
            settings.put(parts[0], parts[0].equals("jofka.config") ? absolute(parts[1]) : parts[1]);
        }
        return settings;
    }

    static String absolute(String file) {
        return file.isEmpty() ? file : Path.of(file).toAbsolutePath().toString();
    }
}
