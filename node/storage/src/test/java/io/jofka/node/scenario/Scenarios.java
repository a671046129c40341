package io.jofka.node.scenario;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Histories of a state machine as text. A line at the margin is a command, the indented lines below it are all that the
 * machine then did, and {@code #} starts a comment. {@code -Dgolden=update} writes the indented lines anew.
 */
public final class Scenarios {
    /** A machine in one scenario. */
    public interface Stage {
        /** Carries out the command and adds a line for each effect. */
        void run(ScenarioCommand command, List<String> trace);
    }

    private Scenarios() {}

    /** A test for each file in a folder of this module's scenarios. */
    public static Stream<DynamicTest> in(String directory, Supplier<Stage> stages) throws IOException {
        return in(Path.of("src/test/resources/scenarios", directory), stages);
    }

    public static Stream<DynamicTest> in(Path directory, Supplier<Stage> stages) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            List<Path> sorted = files.sorted().toList();
            assertThat("no scenarios in " + directory, sorted.isEmpty(), is(false));
            return sorted.stream()
                    .map(file -> DynamicTest.dynamicTest(
                            file.getFileName().toString(), file.toUri(), () -> hold(file, stages.get())));
        }
    }

    private static void hold(Path file, Stage stage) throws IOException {
        String played = play(file, stage);
        if ("update".equals(System.getProperty("golden"))) {
            Files.writeString(file, played);
        }
        assertThat("run with -Dgolden=update and read the diff", Files.readString(file), is(played));
    }

    private static String play(Path file, Stage stage) throws IOException {
        StringBuilder played = new StringBuilder();
        int number = 0;
        for (String line : Files.readAllLines(file)) {
            number++;
            if (line.startsWith(" ")) {
                continue;
            }
            played.append(line).append('\n');
            if (!line.isBlank() && !line.startsWith("#")) {
                try {
                    run(ScenarioCommand.parse(line), stage, played);
                } catch (RuntimeException e) {
                    throw new IllegalArgumentException(file.getFileName() + ":" + number + ": " + line, e);
                }
            }
        }
        return played.toString();
    }

    private static void run(ScenarioCommand command, Stage stage, StringBuilder played) {
        List<String> trace = new ArrayList<>();
        stage.run(command, trace);
        command.requireAllRead();
        (trace.isEmpty() ? List.of("nothing to do") : trace)
                .forEach(line -> played.append("  ").append(line).append('\n'));
    }
}
