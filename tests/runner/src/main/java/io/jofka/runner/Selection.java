package io.jofka.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides which tests a run has. */
final class Selection {
    private static final String EVERY_TEST = "(any() | none())";
    private static final String IN_CI = "!extended";

    private final Options options;
    private final List<MavenModule> modules;
    private final Set<String> changedTests;

    Selection(Project project, Options options, Git git) {
        this.options = options;
        if (options.onlyChanged()) {
            Changes changes = Changes.of(project, git);
            modules = changes.modules();
            changedTests = changes.tests();
            return;
        }
        changedTests = Set.of();
        List<MavenModule> named = options.modules().isEmpty()
                ? project.modules()
                : options.modules().stream().map(project::named).distinct().toList();
        modules = options.tests().isEmpty() ? named : withNamedTests(named);
    }

    private List<MavenModule> withNamedTests(List<MavenModule> candidates) {
        List<TestClass> classes = classesOf(candidates);
        for (String test : options.tests()) {
            if (classes.stream().noneMatch(testClass -> names(test, testClass))) {
                throw new RunFailure("there is no test class '" + test.replaceAll("#.*", "") + "'"
                        + (options.modules().isEmpty() ? "" : " in " + String.join(", ", options.modules())));
            }
        }
        return classes.stream()
                .filter(this::isNamed)
                .map(TestClass::module)
                .distinct()
                .toList();
    }

    private static List<TestClass> classesOf(List<MavenModule> modules) {
        return modules.stream().flatMap(module -> TestClass.of(module).stream()).toList();
    }

    private boolean isNamed(TestClass testClass) {
        return options.tests().stream().anyMatch(test -> names(test, testClass));
    }

    /** A class is named by the end of its qualified name, in which {@code *} stands for any characters. */
    private static boolean names(String test, TestClass testClass) {
        String pattern =
                test.replaceAll("#.*", "").replaceAll("[^\\w*]", "\\\\$0").replace("*", "\\w*");
        return testClass.name().matches("(.*\\.)?" + pattern);
    }

    /** The modules that must be built. */
    List<MavenModule> modules() {
        return modules;
    }

    List<Job> jobs() {
        List<String> excluded = List.of(
                options.properties().getOrDefault("excluded.tags", "scale").split(",", -1));
        String notExcluded = "!(" + String.join(" | ", excluded) + ")";
        List<Job> jobs = new ArrayList<>();
        for (TestClass testClass : classesOf(modules)) {
            Set<String> tags = testClass.tags();
            Job.Kind kind = Job.Kind.of(testClass, tags);
            if (kind != Job.Kind.RELEASE || !excluded.contains("release")) {
                wantedTags(testClass, kind, tags)
                        .ifPresent(wanted ->
                                jobs.add(new Job(testClass, kind, notExcluded + " & " + wanted, methods(testClass))));
            }
        }
        return jobs;
    }

    /** The tag expression for the tests of a class; empty if the run does not have the class. */
    private Optional<String> wantedTags(TestClass testClass, Job.Kind kind, Set<String> tags) {
        Suite suite = options.suite();
        if (!options.tests().isEmpty()) {
            return when(isNamed(testClass), options.measuresCosts() ? IN_CI : EVERY_TEST);
        } else if (kind == Job.Kind.LAST) {
            return when(options.isWholeProject() && suite.hasLinters(), EVERY_TEST);
        } else if (changedTests.contains(testClass.simpleName())) {
            return Optional.of(EVERY_TEST);
        } else if (kind == Job.Kind.RELEASE) {
            return when(suite == Suite.ALL, EVERY_TEST);
        }
        return switch (suite) {
            case QUICK ->
                testClass.isBlackBox() ? when(tags.contains("quick"), "quick") : Optional.of(IN_CI + " & !slow");
            // also for a class without such tests, since GuaranteesIT reads which tests were omitted
            case CI -> Optional.of(IN_CI);
            case EXTENDED -> when(tags.contains("extended") || kind == Job.Kind.FIRST, "(extended | first)");
            case ALL -> Optional.of(EVERY_TEST);
        };
    }

    private static Optional<String> when(boolean isSelected, String tags) {
        return isSelected ? Optional.of(tags) : Optional.empty();
    }

    private List<String> methods(TestClass testClass) {
        List<String> named =
                options.tests().stream().filter(test -> names(test, testClass)).toList();
        return named.stream().allMatch(test -> test.contains("#"))
                ? named.stream().map(test -> test.replaceAll(".*#", "")).toList()
                : List.of();
    }
}
