package io.jofka.tests.harness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * JVM options that start nodes quickly on few cores: the ahead-of-time cache, which the launcher creates too, and only the
 * C1 compiler. They save two thirds of the processor time of a start.
 */
final class StartCache {
    /** The initial sizes spare a node the full collection that it would need to grow. */
    private static final List<String> JVM =
            List.of("-Xms128m", "-XX:MetaspaceSize=96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    private static final List<String> LARGE_PAGES =
            List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages");

    private StartCache() {}

    /** JVM options for this build of the node. */
    static List<String> options(Path jar) {
        List<String> options = new ArrayList<>(JVM);
        AotCache.of("node", jar, folder -> training(jar, folder)).ifPresent(cache -> {
            options.addAll(AotCache.options(cache));
            options.addAll(LARGE_PAGES);
        });
        return List.copyOf(options);
    }

    /** A cluster of one, as in the launcher, so that the cache also has the classes that only clusters need. */
    private static List<String> training(Path jar, Path folder) {
        List<String> arguments = new ArrayList<>(NodeProcess.JVM);
        arguments.addAll(List.of(
                "-Djofka.boot.train=true",
                "-Djofka.data-dir=" + folder.resolve("data"),
                "-Dserver.port=0",
                "-Djofka.kafka.port=0",
                "-Djofka.cluster.id=training",
                "-Djofka.peer.port=0",
                "-jar",
                jar.toString()));
        return arguments;
    }
}
