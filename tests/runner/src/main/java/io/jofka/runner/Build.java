package io.jofka.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings the classes of modules up to date: with javac alone after an edit of their Java files, otherwise with Maven. */
final class Build {
    /** Maven's progress. */
    private static final Pattern NOISE = Pattern.compile(".*\\[INFO].*|\\[WARNING] (Overwriting .*)?");

    private final Project project;
    private final Map<String, String> properties;

    Build(Project project, Map<String, String> properties) {
        this.project = project;
        this.properties = properties;
    }

    /** Builds what has changed, without linters. */
    void update(List<MavenModule> modules) {
        if (modules.stream().anyMatch(this::needsMaven)) {
            maven(modules, "package", "-Pquick,test-class-path");
        } else {
            modules.forEach(Javac::update);
        }
    }

    /** Builds with Error Prone, the type checks and the format check. */
    void lint(List<MavenModule> modules) {
        // without its list of sources, Maven compiles again, and so lints, what a quick build has compiled
        project.withDependencies(modules).stream()
                .filter(module -> !isLinted(module))
                .flatMap(Build::sourceLists)
                .forEach(TextFiles::delete);
        maven(modules, "verify", "-Ptest-class-path");
        project.withDependencies(modules).forEach(module -> TextFiles.write(lintMarker(module), ""));
    }

    /** Whether the linters have passed since the module's classes and the options of the linters last changed. */
    boolean isLinted(MavenModule module) {
        FileTime linted = TextFiles.modified(lintMarker(module));
        Stream<Path> classes = Stream.of("target/classes", "target/test-classes")
                .flatMap(folder -> TextFiles.list(module.directory().resolve(folder)).stream())
                .filter(file -> file.toString().endsWith(".class"));
        return Stream.concat(
                        classes,
                        Stream.of(
                                project.root().resolve("pom.xml"),
                                module.directory().resolve("pom.xml")))
                .allMatch(file -> TextFiles.modified(file).compareTo(linted) < 0);
    }

    private static Path lintMarker(MavenModule module) {
        return module.directory().resolve("target/linted");
    }

    boolean needsMaven(MavenModule module) {
        FileTime built = TextFiles.modified(module.classPathFile());
        Stream<Path> others = project.dependencies(module).stream()
                .flatMap(other -> Stream.concat(
                        TextFiles.list(other.directory(), 1).stream(),
                        TextFiles.list(other.directory().resolve("src")).stream()))
                .filter(file -> !file.toString().endsWith(".md"));
        Stream<Path> own = Stream.concat(
                        TextFiles.list(module.directory(), 1).stream(),
                        TextFiles.list(module.directory().resolve("src")).stream())
                .filter(file -> !file.toString().endsWith(".md") && !Javac.handles(module, file));
        return hasDeletedSource(module)
                || project.dependencies(module).stream().anyMatch(Build::hasDeletedSource)
                || Stream.of(Stream.of(project.root().resolve("pom.xml")), others, own)
                        .flatMap(files -> files)
                        .anyMatch(file -> TextFiles.modified(file).compareTo(built) > 0);
    }

    /** Only Maven removes the classes of a deleted source. */
    private static boolean hasDeletedSource(MavenModule module) {
        return sourceLists(module)
                .flatMap(list -> TextFiles.read(list).lines())
                .anyMatch(source -> !Files.exists(Path.of(source)));
    }

    private static Stream<Path> sourceLists(MavenModule module) {
        return TextFiles.list(module.directory().resolve("target/maven-status")).stream()
                .filter(file -> file.endsWith("inputFiles.lst"));
    }

    private void maven(List<MavenModule> modules, String goal, String profiles) {
        FileTime began = FileTime.from(Instant.now());
        List<String> command = new ArrayList<>(
                List.of("mvn", "-B", "-ntp", "-T", "3", "--fail-at-end", "-DskipTests", "-Dcompiler.fork=false"));
        command.addAll(List.of(goal, profiles, "-am", "-pl"));
        command.add(modules.stream().map(MavenModule::path).collect(Collectors.joining(",")));
        properties.forEach((key, value) -> command.add("-D" + key + "=" + value));
        Path log = project.results().resolve("build.log");
        int exit = LoggedCommand.run(command, project.root(), log, line -> {
            if (line.matches("\\[INFO] Building Jofka \\D.*")) {
                Progress.print("building " + line.replaceAll("^\\[INFO] Building Jofka | \\d+\\.\\d+.*", ""));
            }
        });
        if (exit != 0) {
            throw new RunFailure("the build failed:\n" + errors(log) + "\nThe full output is in " + log);
        }
        project.withDependencies(modules).forEach(module -> TextFiles.setModified(module.classPathFile(), began));
    }

    /** What compilers and npm have said, without Maven's progress. */
    private static String errors(Path log) {
        String output = TextFiles.read(log);
        // Maven repeats the compiler's errors at its end
        String end = output.contains("COMPILATION ERROR") ? "Failed to execute goal" : "To see the full stack trace";
        boolean hasNpmFailed = output.contains("exec returned");
        return output.lines()
                .takeWhile(line -> !line.contains(end))
                .filter(line -> line.contains("[exec]")
                        ? hasNpmFailed
                        : !line.isBlank() && !NOISE.matcher(line).matches())
                .limit(200)
                .collect(Collectors.joining("\n"));
    }
}
