package io.jofka.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The Maven modules of a checkout, and what depends on what. */
record Project(Path root, List<MavenModule> modules) {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    static Project read(Path root) {
        return new Project(
                root,
                MODULE.matcher(TextFiles.read(root.resolve("pom.xml")))
                        .results()
                        .map(found -> MavenModule.read(root, found.group(1)))
                        .toList());
    }

    /** The module with this directory, or with this last part of it. */
    MavenModule named(String name) {
        String wanted = name.replaceAll("/+$", "");
        return modules.stream()
                .filter(module -> module.path().equals(wanted) || module.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> new RunFailure("there is no module '" + name + "'; these exist: "
                        + modules.stream().map(MavenModule::name).collect(Collectors.joining(" "))));
    }

    /** The innermost module that has a file, given by its path from the root. */
    Optional<MavenModule> owner(String file) {
        return modules.stream()
                .filter(module -> file.startsWith(module.path() + "/"))
                .max(Comparator.comparingInt(module -> module.path().length()));
    }

    /** All modules that this one needs, directly or not. */
    Set<MavenModule> dependencies(MavenModule module) {
        Set<MavenModule> found = new LinkedHashSet<>();
        List<MavenModule> open = new ArrayList<>(List.of(module));
        while (!open.isEmpty()) {
            MavenModule next = open.removeLast();
            for (MavenModule other : modules) {
                if (next.uses().contains(other.artifact()) && found.add(other)) {
                    open.add(other);
                }
            }
        }
        return found;
    }

    /** These modules and all that they need. */
    Set<MavenModule> withDependencies(List<MavenModule> wanted) {
        Set<MavenModule> all = new LinkedHashSet<>(wanted);
        wanted.forEach(module -> all.addAll(dependencies(module)));
        return all;
    }

    /** These modules and all that need them. */
    List<MavenModule> withDependents(Set<MavenModule> changed) {
        return modules.stream()
                .filter(module -> changed.contains(module)
                        || dependencies(module).stream().anyMatch(changed::contains))
                .toList();
    }

    /** The folder for the logs and tables of a run. */
    Path results() {
        return root.resolve("target/test-results");
    }
}
