package io.jofka.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** What the runner asks the repository. */
record Git(Path root) {
    /**
     * A number from the files of the last commit, from which new seeds start. Pages are left out, so
     * that the same code always gets the same tests. Without a repository, it is 1.
     */
    long seedsBase() {
        return lines("ls-tree", "-r", "HEAD")
                .map(files -> {
                    CRC32 sum = new CRC32();
                    files.stream()
                            .filter(file -> !file.endsWith(".md"))
                            .forEach(file -> sum.update(file.getBytes(UTF_8)));
                    return sum.getValue() + 1;
                })
                .orElse(1L);
    }

    /** The files that differ from the upstream branch or, without one, from the last commit. */
    List<String> changedFiles() {
        String base =
                lines("merge-base", "HEAD", "@{upstream}").map(List::getFirst).orElse("HEAD");
        return Stream.of(
                        lines("diff", "--name-only", "--no-renames", base),
                        lines("ls-files", "--others", "--exclude-standard"))
                .flatMap(files -> files.orElseThrow(() -> new RunFailure("--changed needs a Git repository")).stream())
                .toList();
    }

    /** The sources of tests that contain a text. */
    List<String> testsWith(String text) {
        return lines("grep", "-lF", text, "--", "*/src/test/java/*").orElse(List.of());
    }

    /** The output of a command; empty if it fails, or if Git is not installed. */
    private Optional<List<String>> lines(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-c", "core.quotePath=false"));
        command.addAll(List.of(arguments));
        try {
            Process process = new ProcessBuilder(command)
                    .directory(root.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            List<String> lines = new String(process.getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .toList();
            return process.onExit().join().exitValue() == 0 ? Optional.of(lines) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
