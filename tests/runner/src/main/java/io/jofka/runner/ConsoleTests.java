package io.jofka.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the linters and unit tests of the web console and the TypeScript client, which are npm's. */
final class ConsoleTests {
    static final String MODULE = "web-console";

    private ConsoleTests() {}

    /** Returns whether they passed. Without npm they are skipped; {@code -Dconsole.required=true} fails the build then. */
    static boolean run(Project project) {
        Path folder = project.named(MODULE).directory();
        if (!Files.exists(folder.resolve("node_modules/.package-lock.json"))) {
            Progress.print("Skipped the tests of the web console: it was not built, which needs npm");
            return true;
        }
        boolean hasPassed = LoggedCommand.run(List.of("npm", "test"), folder, log(project), _ -> {}) == 0;
        Progress.print((hasPassed ? "ok" : "FAILED") + " npm test (" + MODULE + ")");
        return hasPassed;
    }

    static String failure(Project project) {
        List<String> lines = TextFiles.read(log(project)).lines().toList();
        return "\nFAILED npm test\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()))
                        .indent(4)
                + "    Output: " + project.root().relativize(log(project)) + "\n";
    }

    private static Path log(Project project) {
        return project.results().resolve(MODULE + ".log");
    }
}
