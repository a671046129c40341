package io.jofka.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The linters and unit tests of a module with a {@code package.json}: the web console or the TypeScript client. */
record NpmTests(MavenModule module, Path log) {
    static List<NpmTests> of(Project project, List<MavenModule> modules) {
        return modules.stream()
                .filter(module -> Files.exists(module.directory().resolve("package.json")))
                .map(module -> new NpmTests(module, project.results().resolve(module.name() + ".log")))
                .toList();
    }

    /** Returns whether they passed. Without npm they are skipped; {@code -Dconsole.required=true} fails the build then. */
    boolean run() {
        if (!Files.exists(module.directory().resolve("node_modules/.package-lock.json"))) {
            Progress.print("Skipped the tests of " + module.path() + ": it was not built, which needs npm");
            return true;
        }
        boolean hasPassed = LoggedCommand.run(List.of("npm", "test"), module.directory(), log, _ -> {}) == 0;
        Progress.print((hasPassed ? "ok" : "FAILED") + " npm test (" + module.path() + ")");
        return hasPassed;
    }

    String failure() {
        List<String> lines = TextFiles.read(log).lines().toList();
        return "\nFAILED npm test (" + module.path() + ")\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()))
                        .indent(4)
                + "    Output: " + log + "\n";
    }
}
