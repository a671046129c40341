package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.emptyString;
import static org.hamcrest.Matchers.hasItems;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every shell script of the repository passes shellcheck, with the files that it sources. */
@Tag("slow")
class ShellScriptsTest {
    private static final Set<String> SKIPPED = Set.of("target", "node_modules", ".git", ".jofka", "data");
    private static final Pattern SHELL = Pattern.compile("#!.*[/ ](ba|da)?sh\\b.*");

    @Test
    void shellcheckFindsNothing() throws IOException {
        assumeTrue(
                Commands.find("shellcheck").isPresent(), "shellcheck is not installed: shell scripts are not checked");
        List<String> scripts = scripts();
        assertThat(scripts, hasItems("jofka", "tests/bench/run"));
        List<String> command =
                new ArrayList<>(List.of("shellcheck", "--external-sources", "--check-sourced", "--format=gcc"));
        command.addAll(scripts);
        Commands.Result checked = Commands.run(Duration.ofMinutes(2), command, new byte[0], Map.of(), Folders.root());
        assertThat(checked.out() + checked.err(), emptyString());
    }

    private static List<String> scripts() throws IOException {
        Path root = Folders.root();
        List<String> found = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return SKIPPED.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isRegularFile() && SHELL.matcher(firstLine(file)).matches()) {
                    found.add(root.relativize(file).toString());
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    private static String firstLine(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(100), StandardCharsets.ISO_8859_1)
                    .lines()
                    .findFirst()
                    .orElse("");
        }
    }
}
