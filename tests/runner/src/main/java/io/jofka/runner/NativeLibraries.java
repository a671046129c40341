package io.jofka.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The libraries of {@code tests/native}, with which a node can crash inside the JVM of a black-box test. */
final class NativeLibraries {
    private static final String SCRIPT = "tests/native/build";

    private NativeLibraries() {}

    /** Returns the environment that preloads them, which is empty if this system cannot build them. */
    static Map<String, String> build(Project project) {
        Path script = project.root().resolve(SCRIPT);
        if (!Files.isExecutable(script)) {
            return Map.of();
        }
        try {
            Process process = new ProcessBuilder(script.toString())
                    .directory(project.root().toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            String libraries = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (process.onExit().join().exitValue() != 0) {
                throw new RunFailure(SCRIPT + " failed");
            }
            return libraries.isEmpty() ? Map.of() : Map.of("LD_PRELOAD", libraries);
        } catch (IOException e) {
            throw new RunFailure("cannot run " + SCRIPT + ": " + e.getMessage());
        }
    }
}
