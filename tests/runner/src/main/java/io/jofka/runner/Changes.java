package io.jofka.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What changed files can affect.
 *
 * @param modules the modules whose tests must run
 * @param tests the simple names of the classes that run with all their tests: those that have changed, black-box tests that
 *     read a changed page, and the classes for which {@code tests/costs.tsv} names a changed path
 */
record Changes(List<MavenModule> modules, Set<String> tests) {
    static Changes of(Project project, Git git) {
        Set<MavenModule> changed = new HashSet<>();
        Set<String> tests = new HashSet<>();
        Costs costs = Costs.read(project);
        for (String file : git.changedFiles()) {
            if (file.equals("pom.xml")) {
                changed.addAll(project.modules());
            }
            for (Costs.Row row : costs.rows()) {
                if (row.paths().stream().anyMatch(file::startsWith)) {
                    changed.add(project.named(row.module()));
                    tests.add(row.testClass());
                }
            }
            for (String affected : withReaders(file, git)) {
                // tests in node check the pages and scripts, which are in no module
                changed.add(project.owner(affected).orElseGet(() -> project.named("node")));
                if (affected.endsWith("IT.java")
                        || (affected.equals(file)
                                && TestClass.SOURCE.matcher(file).matches())) {
                    tests.add(affected.replaceAll(".*/|\\.java$", ""));
                }
            }
        }
        return new Changes(project.withDependents(changed), Set.copyOf(tests));
    }

    /** A file, and the sources that read it without a Maven dependency. */
    private static List<String> withReaders(String file, Git git) {
        List<String> files = new ArrayList<>(List.of(file));
        if (file.endsWith(".md")) {
            files.addAll(git.testsWith(file + "\""));
            files.addAll(git.testsWith("class PagesIT"));
        } else if (file.equals("openapi/openapi.yaml")) {
            files.addAll(List.of("web-console/package.json", "openapi/typescript/package.json"));
        }
        return files;
    }
}
