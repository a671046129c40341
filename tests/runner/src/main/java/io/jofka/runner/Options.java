package io.jofka.runner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The arguments of {@code ./jofka test}.
 *
 * @param modules the names of the modules to test; empty for all
 * @param onlyChanged whether only the modules that changed files can affect are tested
 * @param tests the values of {@code -Dtest}, as {@code Class} or {@code Class#method}
 * @param properties all other {@code -Dkey=value}, which Maven and the tests get
 */
record Options(
        Suite suite, List<String> modules, boolean onlyChanged, List<String> tests, Map<String, String> properties) {
    static final String USAGE = """
        usage: ./jofka test [MODULE...] [--ci | --all] [--changed] [-Dtest=CLASS[#METHOD],...] [-Dkey=value...]
        tests/README.md says what each command runs.""";

    static Options parse(List<String> arguments) {
        Suite suite = Suite.QUICK;
        boolean onlyChanged = false;
        List<String> modules = new ArrayList<>();
        List<String> tests = new ArrayList<>();
        Map<String, String> properties = new LinkedHashMap<>();
        for (String argument : arguments) {
            if (argument.equals("--ci") || argument.equals("--all")) {
                if (suite != Suite.QUICK) {
                    throw new RunFailure("give only one of --ci and --all");
                }
                suite = argument.equals("--ci") ? Suite.CI : Suite.ALL;
            } else if (argument.equals("--changed")) {
                onlyChanged = true;
            } else if (argument.matches("-D(it\\.)?test=.+")) {
                tests.addAll(List.of(argument.split("=", 2)[1].split(",", -1)));
            } else if (argument.matches("(?s)-D[^=]+(=.*)?") && !argument.matches("-D(it\\.)?test=?")) {
                String[] pair = argument.substring(2).split("=", 2);
                properties.put(pair[0], pair.length == 1 ? "true" : pair[1]);
            } else if (argument.startsWith("-")) {
                throw new RunFailure("'" + argument + "' is not an option\n" + USAGE);
            } else {
                modules.add(argument);
            }
        }
        if (onlyChanged && !(modules.isEmpty() && tests.isEmpty())) {
            throw new RunFailure("--changed selects the tests itself; do not name modules or tests with it");
        }
        return new Options(
                suite, List.copyOf(modules), onlyChanged, List.copyOf(tests), Collections.unmodifiableMap(properties));
    }

    /** Whether the run covers every module. */
    boolean isWholeProject() {
        return modules.isEmpty() && tests.isEmpty() && !onlyChanged;
    }

    boolean flag(String key) {
        return Boolean.parseBoolean(properties.get(key));
    }

    Optional<Long> positiveNumber(String key) {
        return Optional.ofNullable(properties.get(key)).map(text -> {
            if (!text.matches("[1-9][0-9]{0,17}")) {
                throw new RunFailure("-D" + key + " must be a positive number, not '" + text + "'");
            }
            return Long.parseLong(text);
        });
    }
}
