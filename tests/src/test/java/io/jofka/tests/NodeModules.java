package io.jofka.tests;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.SharedSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Modules of Node.js that tests need; each folder has a lock file. */
public final class NodeModules {
    private NodeModules() {}

    /** The folder of a module; skips the test where Node.js or the module cannot be had. */
    public static Path install(String folder, String module) {
        Path home = Folders.root().resolve(folder);
        assumeTrue(
                Commands.find("node").isPresent() && Commands.find("npm").isPresent(),
                "Node.js or npm is not installed: the test with " + module + " is skipped");
        Path found = home.resolve("node_modules").resolve(module);
        SharedSetup.exclusively(folder.replace('/', '-'), () -> {
            if (!Files.exists(found)) {
                Commands.Result installed = Commands.run(
                        Duration.ofMinutes(15),
                        List.of("npm", "ci", "--no-audit", "--no-fund"),
                        new byte[0],
                        Map.of(),
                        home);
                assumeTrue(
                        installed.exit() == 0,
                        "npm cannot fetch " + module + ", its test is skipped: " + installed.err());
            }
        });
        return found;
    }
}
