package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The JVM options of measured nodes: those that users get from the launcher, followed by those of {@code jvm=}. */
final class LauncherOptions {
    private LauncherOptions() {}

    /** @param environment variables for the launcher, such as {@code JOFKA_HEAP} */
    static List<String> of(BenchOptions options, Map<String, String> environment) {
        List<String> command = List.of(Folders.root().resolve("jofka").toString(), "options");
        String printed = Commands.run(Duration.ofSeconds(20), command, new byte[0], environment, Folders.root())
                .orFail();
        // a startup cache belongs to one build: two are compared without it
        boolean comparesBuilds = !options.text("earlier", "").isEmpty();
        return Stream.concat(printed.lines(), Stream.of(options.text("jvm", "").split(" ", -1)))
                .filter(option -> !option.isEmpty() && !(comparesBuilds && option.startsWith("-XX:AOTCache=")))
                .toList();
    }
}
