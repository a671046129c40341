package io.jofka.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Passes on the error output of a program, and keeps its end. Thread-safe. */
final class ErrorOutput {
    private static final int KEPT_BYTES = 64 << 10;

    /** Node.js and Java print the frames of a stack trace after the message, which they would push out of a reason. */
    private static final Pattern STACK_FRAME = Pattern.compile("(?m)^[ \\t]+(at |\\.\\.\\. \\d+ ).*");

    /** A child of the program may keep the stream open. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    private final Thread copier;
    private volatile byte[] end = new byte[0];

    ErrorOutput(Process process) {
        this.copier =
                Thread.ofPlatform().daemon().name("jofka-error-output").start(() -> copy(process.getErrorStream()));
    }

    private void copy(InputStream errors) {
        byte[] buffer = new byte[8 << 10];
        try (errors) {
            for (int read = errors.read(buffer); read >= 0; read = errors.read(buffer)) {
                keep(buffer, read);
                System.err.write(buffer, 0, read);
                System.err.flush();
            }
        } catch (IOException closed) {
            // the program was terminated
        }
    }

    private void keep(byte[] buffer, int length) {
        byte[] all = ByteBuffer.allocate(end.length + length)
                .put(end)
                .put(buffer, 0, length)
                .array();
        end = Arrays.copyOfRange(all, Math.max(0, all.length - KEPT_BYTES), all.length);
    }

    /** Call it when the program has ended. */
    String awaitEnd() throws InterruptedException {
        copier.join(PATIENCE.toMillis());
        return STACK_FRAME.matcher(new String(end, StandardCharsets.UTF_8)).replaceAll("");
    }
}
