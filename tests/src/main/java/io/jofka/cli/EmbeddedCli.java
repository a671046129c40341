package io.jofka.cli;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs the command line in this JVM, which saves the start of one for each command. In arguments, {@code DIR} is the folder. */
public record EmbeddedCli(URI server, Path folder) {
    /** What a command has printed. */
    public record Outcome(int exit, String out, String err) {
        /** Returns standard output. */
        public String ok() {
            require(0);
            return out;
        }

        /** Returns standard error. */
        public String failed(int expected) {
            require(expected);
            return err;
        }

        private void require(int expected) {
            if (exit != expected) {
                throw new AssertionError("The exit code is " + exit + " instead of " + expected + ":\n" + out + err);
            }
        }
    }

    /** The line is split at spaces; {@code more} are further arguments. */
    public Outcome run(String line, String... more) {
        return feed(InputStream.nullInputStream(), line, more);
    }

    public Outcome feed(String input, String line) {
        return feed(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), line);
    }

    public Outcome feed(InputStream input, String line, String... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = new Main(
                        input,
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(Stream.concat(Stream.of((line + " --server=" + server).split(" ", -1)), Stream.of(more))
                        .map(word -> word.replace("DIR", folder.toString()))
                        .toArray(String[]::new));
        return new Outcome(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
