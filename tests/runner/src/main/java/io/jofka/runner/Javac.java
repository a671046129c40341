package io.jofka.runner;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.spi.ToolProvider;

/** Compiles a module that Maven has built before, into the same folders. */
final class Javac {
    private Javac() {}

    /** Whether a change of this file can be built without Maven. */
    static boolean handles(MavenModule module, Path file) {
        return file.startsWith(module.directory().resolve("src/test/resources"))
                || (file.toString().endsWith(".java") && !file.endsWith("module-info.java"));
    }

    /** Compiles all sources if one has changed, since any may use it. The same holds among the tests. */
    static void update(MavenModule module) {
        FileTime began = FileTime.from(Instant.now());
        Path stamp = module.directory().resolve("target/javac.stamp");
        FileTime built =
                Collections.max(List.of(TextFiles.modified(stamp), TextFiles.modified(module.classPathFile())));
        List<Path> main = sources(module, "src/main/java");
        List<Path> tests = sources(module, "src/test/java");
        boolean hasMainChanged = hasChanged(main, built);
        if (hasMainChanged) {
            compile(module, main, module.classes());
        }
        if (hasMainChanged || hasChanged(tests, built)) {
            compile(module, tests, module.testClasses());
        }
        copyTestResources(module, built);
        TextFiles.write(stamp, "");
        TextFiles.setModified(stamp, began);
    }

    private static List<Path> sources(MavenModule module, String folder) {
        return TextFiles.list(module.directory().resolve(folder)).stream()
                .filter(file -> handles(module, file))
                .toList();
    }

    private static boolean hasChanged(List<Path> files, FileTime built) {
        return files.stream().anyMatch(file -> TextFiles.modified(file).compareTo(built) > 0);
    }

    private static void compile(MavenModule module, List<Path> sources, Path output) {
        if (sources.isEmpty()) {
            return;
        }
        Progress.print("compiling " + sources.size() + " files of " + module.name());
        List<String> arguments = new ArrayList<>(List.of("-g", "-parameters", "-proc:none", "-nowarn"));
        arguments.addAll(List.of("-encoding", "UTF-8"));
        arguments.addAll(List.of("-d", output.toString(), "-cp", String.join(File.pathSeparator, module.classPath())));
        sources.forEach(source -> arguments.add(source.toString()));
        // beside a module descriptor, javac would look for the libraries on the module path
        Path descriptor = output.resolve("module-info.class");
        Path aside = output.resolveSibling("module-info.class");
        move(descriptor, aside);
        try {
            ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
            if (javac.run(System.out, System.err, arguments.toArray(String[]::new)) != 0) {
                throw new RunFailure("the module " + module.name() + " does not compile");
            }
        } finally {
            move(aside, descriptor);
        }
    }

    private static void move(Path from, Path to) {
        try {
            if (Files.exists(from)) {
                Files.move(from, to, StandardCopyOption.REPLACE_EXISTING);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void copyTestResources(MavenModule module, FileTime built) {
        Path resources = module.directory().resolve("src/test/resources");
        try {
            for (Path file : TextFiles.list(resources)) {
                Path copy = module.testClasses().resolve(resources.relativize(file));
                if (!Files.exists(copy) || hasChanged(List.of(file), built)) {
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
