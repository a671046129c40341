package io.jofka.runner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What changed files can affect.
 *
 * @param modules the modules whose tests must run
 * @param blackBoxTests the simple names of black-box tests that have changed, or that read a changed file
 */
record Changes(List<MavenModule> modules, Set<String> blackBoxTests) {
    static Changes of(Project project, Git git) {
        Set<MavenModule> changed = new HashSet<>();
        Set<String> blackBoxTests = new HashSet<>();
        for (String file : git.changedFiles()) {
            if (file.equals("pom.xml")) {
                changed.addAll(project.modules());
            }
            for (String affected : withReaders(file, git)) {
                // tests in node check the pages and scripts, which are in no module
                changed.add(project.owner(affected).orElseGet(() -> project.named("node")));
                if (affected.endsWith("IT.java")) {
                    blackBoxTests.add(affected.replaceAll(".*/|\\.java$", ""));
                }
            }
        }
        return new Changes(project.withDependents(changed), Set.copyOf(blackBoxTests));
    }

    /** A file, and the sources that read it without a Maven dependency. */
    private static List<String> withReaders(String file, Git git) {
        List<String> files = new ArrayList<>(List.of(file));
        if (file.endsWith(".md")) {
            files.addAll(git.testsWith(file + "\""));
            files.addAll(git.testsWith("class PagesIT"));
        } else if (file.equals("openapi/openapi.yaml")) {
            files.add("web-console/package.json");
        } else if (file.startsWith("tests/src/test/resources/kafka/")) {
            files.addAll(git.testsWith("class KafkaComparisonIT"));
            files.addAll(git.testsWith("class ScenarioCoverageIT"));
        } else if (file.startsWith("node/src/test/java/io/jofka/node/counters/")) {
            files.addAll(git.testsWith("class ExampleFeatureIT"));
        } else if (file.matches("sdk-java/examples/(helidon-mp|spring-boot)/.*")) {
            files.addAll(git.testsWith("class FrameworkExamplesIT"));
        }
        return files;
    }
}
