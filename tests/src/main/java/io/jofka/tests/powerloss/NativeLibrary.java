package io.jofka.tests.powerloss;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.SharedSetup;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Libraries of {@code tests/native}, which are loaded into a node before all others. */
public final class NativeLibrary {
    private NativeLibrary() {}

    /** Compiles {@code name.c} unless that has been done. Returns empty if there is no C compiler. */
    public static Optional<Path> build(String name) {
        Path source = Folders.root().resolve("tests/native").resolve(name + ".c");
        Path library = Folders.target().resolve("native").resolve(name + ".so");
        Optional<Path> compiler = Commands.find("gcc").or(() -> Commands.find("cc"));
        if (compiler.isEmpty()) {
            return Optional.empty();
        }
        SharedSetup.exclusively(name, () -> {
            Files.createDirectories(Folders.target().resolve("native"));
            if (!Files.exists(library)
                    || Files.getLastModifiedTime(library).compareTo(Files.getLastModifiedTime(source)) < 0) {
                Commands.run(
                                Duration.ofMinutes(1),
                                List.of(
                                        compiler.get().toString(),
                                        "-shared",
                                        "-fPIC",
                                        "-O2",
                                        "-o",
                                        library.toString(),
                                        source.toString(),
                                        "-ldl",
                                        "-lpthread"))
                        .orFail();
            }
        });
        return Optional.of(library);
    }
}
