package io.jofka.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** Runs a program whose output goes to a file. */
final class LoggedCommand {
    private LoggedCommand() {}

    /** Runs a step without which the run cannot go on, and returns its output. */
    static String require(List<String> command, Project project, String logName) {
        Path log = project.results().resolve(logName + ".log");
        if (run(command, project.root(), log, _ -> {}) != 0) {
            throw new RunFailure(String.join(" ", command) + " failed:\n" + TextFiles.read(log));
        }
        return TextFiles.read(log);
    }

    /** Returns the exit code. {@code observer} sees each line of the output. */
    static int run(List<String> command, Path folder, Path log, Consumer<String> observer) {
        TextFiles.write(log, "");
        try (Writer out = Files.newBufferedWriter(log)) {
            Process process = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            try (BufferedReader lines = process.inputReader(UTF_8)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    out.write(line + "\n");
                    out.flush();
                    observer.accept(line);
                }
            }
            return process.onExit().join().exitValue();
        } catch (IOException e) {
            throw new RunFailure("cannot run " + command.getFirst() + ": " + e.getMessage());
        }
    }
}
