package io.jofka.runner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decides which tests a run has. */
final class Selection {
    private static final String SHARE = "share-";

    private final Options options;
    private final List<MavenModule> modules;
    private final Set<String> changedBlackBoxTests;

    Selection(Project project, Options options, Git git) {
        this.options = options;
        if (options.onlyChanged()) {
            Changes changes = Changes.of(project, git);
            modules = changes.modules();
            changedBlackBoxTests = changes.blackBoxTests();
            return;
        }
        changedBlackBoxTests = Set.of();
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

    /** The tags of the shares, in their order. */
    List<String> shares(Function<TestClass, Set<String>> tagsOf) {
        return classesOf(modules).stream()
                .flatMap(testClass -> tagsOf.apply(testClass).stream())
                .filter(tag -> tag.startsWith(SHARE))
                .distinct()
                .sorted()
                .toList();
    }

    /** The share of this run: the one that {@code -Dshare} names, or else the one that the commit selects. */
    Optional<String> share(List<String> shares, long seedsBase) {
        if (options.suite() != Suite.CI || !options.tests().isEmpty() || shares.isEmpty()) {
            return Optional.empty();
        }
        String share = options.positiveNumber("share")
                .map(number -> SHARE + number)
                .orElseGet(() -> shares.get((int) (seedsBase % shares.size())));
        if (!shares.contains(share)) {
            throw new RunFailure("there is no " + share + "; these exist: " + String.join(", ", shares));
        }
        return Optional.of(share);
    }

    List<Job> jobs(Function<TestClass, Set<String>> tagsOf, long seedsBase) {
        List<String> shares = shares(tagsOf);
        Optional<String> share = share(shares, seedsBase);
        String otherShares = shares.stream()
                .filter(other -> share.isPresent() && !other.equals(share.get()))
                .map(other -> " & !" + other)
                .collect(Collectors.joining());
        String notOnDemand = "!" + options.properties().getOrDefault("excluded.tags", "scale");
        List<Job> jobs = new ArrayList<>();
        for (TestClass testClass : classesOf(modules)) {
            Set<String> tags = tagsOf.apply(testClass);
            Job.Kind kind = Job.Kind.of(testClass, tags);
            if (!options.tests().isEmpty()) {
                if (isNamed(testClass)) {
                    jobs.add(new Job(testClass, kind, notOnDemand, methods(testClass)));
                }
            } else if (kind == Job.Kind.LAST) {
                if (options.isWholeProject() && options.suite() != Suite.QUICK) {
                    jobs.add(new Job(testClass, kind, notOnDemand, List.of()));
                }
            } else if (options.suite() != Suite.QUICK || changedBlackBoxTests.contains(testClass.simpleName())) {
                jobs.add(new Job(testClass, kind, notOnDemand + otherShares, List.of()));
            } else if (!testClass.isBlackBox()) {
                jobs.add(new Job(testClass, kind, notOnDemand + " & !slow", List.of()));
            } else if (tags.contains("quick")) {
                jobs.add(new Job(testClass, kind, "quick", List.of()));
            }
        }
        return jobs;
    }

    private List<String> methods(TestClass testClass) {
        List<String> named =
                options.tests().stream().filter(test -> names(test, testClass)).toList();
        return named.stream().allMatch(test -> test.contains("#"))
                ? named.stream().map(test -> test.replaceAll(".*#", "")).toList()
                : List.of();
    }
}
