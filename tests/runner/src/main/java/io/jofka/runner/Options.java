package io.jofka.runner;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of {@code ./jofka test}.
 *
 * @param modules the names of the modules to test; empty for all
 * @param onlyChanged whether only the modules that changed files can affect are tested
 * @param coverage whether JaCoCo measures the run
 * @param tests the values of {@code -Dtest}, as {@code Class} or {@code Class#method}
 * @param properties all other {@code -Dkey=value}, which Maven and the tests get
 */
record Options(
        Suite suite,
        List<String> modules,
        boolean onlyChanged,
        boolean coverage,
        List<String> tests,
        Map<String, String> properties) {
    static final String USAGE = """
        usage: ./jofka test [MODULE...] [--ci | --extended | --all] [--changed] [--coverage]
                            [-Dtest=CLASS[#METHOD],...] [-Dkey=value...]
        tests/README.md says what each command runs.""";

    /** The properties that do not change how much work a test does. */
    private static final Set<String> NEUTRAL =
            Set.of("console.required", "console.skip", "costs", "lanes", "seeds.base", "tools.required");

    static Options parse(List<String> arguments) {
        Suite suite = Suite.QUICK;
        boolean onlyChanged = false;
        boolean coverage = false;
        List<String> modules = new ArrayList<>();
        List<String> tests = new ArrayList<>();
        Map<String, String> properties = new LinkedHashMap<>();
        for (String argument : arguments) {
            if (argument.matches("--(ci|extended|all)")) {
                if (suite != Suite.QUICK) {
                    throw new RunFailure("give only one of --ci, --extended and --all");
                }
                suite = Suite.valueOf(argument.substring(2).toUpperCase(Locale.ROOT));
            } else if (argument.equals("--coverage")) {
                coverage = true;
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
        Options options = new Options(
                suite,
                List.copyOf(modules),
                onlyChanged,
                coverage,
                List.copyOf(tests),
                Collections.unmodifiableMap(properties));
        options.checkCostsOption();
        return options;
    }

    private void checkCostsOption() {
        String costs = properties.get("costs");
        if (costs != null && !costs.matches("check|update")) {
            throw new RunFailure("-Dcosts must be check or update, not '" + costs + "'");
        }
        if (costs != null && !isComparableWithCi()) {
            throw new RunFailure(
                    "-Dcosts needs --ci or whole classes in -Dtest, and no option that changes their work");
        }
    }

    private boolean isComparableWithCi() {
        return (suite == Suite.CI || (suite == Suite.QUICK && !tests.isEmpty()))
                && !onlyChanged
                && !coverage
                && tests.stream().noneMatch(test -> test.contains("#"))
                && NEUTRAL.containsAll(properties.keySet());
    }

    /** Whether each class does exactly what it does in CI, so that its row in {@code tests/costs.tsv} applies. */
    boolean measuresCosts() {
        return isComparableWithCi() && (tests.isEmpty() || properties.containsKey("costs"));
    }

    boolean updatesCosts() {
        return "update".equals(properties.get("costs"));
    }

    /**
     * The longest time that one class may take. It is longer with {@code --all}, which has five times the seeds. A search
     * through a given number of seeds has no limit by default.
     *
     * @param minutes the value of {@code TEST_MINUTES}
     */
    Duration timeout(@Nullable String minutes) {
        if (minutes == null) {
            boolean isSearch = properties.containsKey("seeds") || properties.containsKey("seeds.search");
            return isSearch ? ChronoUnit.CENTURIES.getDuration() : Duration.ofMinutes(suite == Suite.ALL ? 60 : 20);
        }
        if (!minutes.matches("[1-9][0-9]{0,5}")) {
            throw new RunFailure("TEST_MINUTES must be a positive number, not '" + minutes + "'");
        }
        return Duration.ofMinutes(Long.parseLong(minutes));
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
