package io.jofka.runner;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The command line of a {@link Worker}.
 *
 * @param properties the system properties of all tests
 * @param jvmOptions further options of all JVMs
 * @param blackBoxEnvironment further environment variables of black-box tests
 */
record WorkerCommand(
        Project project,
        Map<String, String> properties,
        List<String> jvmOptions,
        Map<String, String> blackBoxEnvironment) {
    /** Also for simulations, the C2 compiler costs as much as it saves. The last three ask quietly for large pages. */
    private static final List<String> JVM = List.of(
            "-ea",
            "-Xms512m",
            "-XX:MetaspaceSize=256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=300m",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseTransparentHugePages",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-Xlog:pagesize=off");

    static String jdkProgram(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    /** @param launched the directory in which each node that a launcher starts leaves a file */
    ProcessBuilder of(Job job, Path launched) {
        ProcessBuilder builder = new ProcessBuilder(words(job))
                .directory(job.module().directory().toFile());
        if (job.testClass().isBlackBox()) {
            builder.environment().putAll(blackBoxEnvironment);
            builder.command().add(1, "-Dlaunched.nodes=" + launched);
        }
        return builder;
    }

    private List<String> words(Job job) {
        List<String> command = new ArrayList<>(List.of(jdkProgram("java")));
        command.addAll(JVM);
        command.addAll(jvmOptions);
        // black-box tests also hold embedded nodes
        command.add(job.testClass().isBlackBox() ? "-Xmx1536m" : "-Xmx1g");
        if (job.testClass().isBlackBox()) {
            command.add("-Djava.util.logging.config.file=" + project.root().resolve("tests/logging.properties"));
        }
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        List<String> classPath = new ArrayList<>(job.module().classPath());
        // the runner's own jar, and JUnit's launcher
        classPath.add(System.getProperty("java.class.path"));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), "io.jofka.runner.Worker"));
        return command;
    }
}
