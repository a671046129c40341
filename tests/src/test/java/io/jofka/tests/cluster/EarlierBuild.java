package io.jofka.tests.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.SharedSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The node of a release, built from the repository's history into {@code tests/target}. */
final class EarlierBuild {
    /** Version 0.1.0, the oldest that can be upgraded node by node. */
    static final String LAST = "27c6dcba6";

    static final String BEFORE_LAST = "bd1170c4";

    private static final Duration DEADLINE = Duration.ofMinutes(15);
    private static final String BUILD = """
        git -C "$1" archive --output="$PWD/sources.tar" "$2"
        tar -xf sources.tar
        mvn -q -B -T 2 package -pl node -am -Pquick -Dmaven.test.skip=true -Dconsole.skip=true -Dcompiler.fork=false
        """;

    private EarlierBuild() {}

    /** Its jar, or for the last release the one that {@code -Djofka.earlier.jar} names. The libraries are beside it. */
    static Path jar(String commit) {
        String given = System.getProperty("jofka.earlier.jar");
        if (given != null && commit.equals(LAST)) {
            return Path.of(given);
        }
        Path built = Folders.target().resolve("node-" + commit);
        SharedSetup.exclusively("node-" + commit, () -> {
            if (!Files.exists(built)) {
                build(commit, built);
            }
        });
        return built.resolve("jofka-node.jar");
    }

    private static void build(String commit, Path built) throws IOException {
        String root = Folders.root().toString();
        assumeTrue(
                Commands.run(DEADLINE, List.of("git", "-C", root, "cat-file", "-e", commit))
                                .exit()
                        == 0,
                "this checkout lacks the commit " + commit + "; git fetch --unshallow brings it");
        Path sources = Folders.temporary("earlier");
        try {
            Map<String, String> environment = Map.of("JAVA_HOME", System.getProperty("java.home"));
            Commands.run(DEADLINE, List.of("sh", "-ec", BUILD, "sh", root, commit), new byte[0], environment, sources)
                    .orFail();
            Path incomplete = Path.of(built + ".new");
            Folders.delete(incomplete);
            Folders.copy(sources.resolve("node/target/libs"), incomplete.resolve("libs"));
            Files.copy(sources.resolve("node/target/jofka-node.jar"), incomplete.resolve("jofka-node.jar"));
            Files.move(incomplete, built);
        } finally {
            Folders.delete(sources);
        }
    }
}
