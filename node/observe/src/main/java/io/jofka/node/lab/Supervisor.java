package io.jofka.node.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Resumes and restarts nodes by a program, since a process cannot do this to itself. Thread-safe. */
record Supervisor(String program, int timeoutMs) {
    /** Characters to report from the end of its output. */
    private static final int MAX_DETAIL = 600;

    private static final int MAX_OUTPUT = 1 << 20;

    boolean isConfigured() {
        return !program.isEmpty();
    }

    /** Returns why the program failed, in its own words; empty if it succeeded. */
    Optional<String> run(String verb, int node) {
        try {
            Process process = new ProcessBuilder(List.of(program, verb, Integer.toString(node)))
                    .redirectErrorStream(true)
                    .start();
            process.getOutputStream().close();
            CompletableFuture<String> output = new CompletableFuture<>();
            Thread.startVirtualThread(() -> output.complete(read(process)));
            if (!process.waitFor(timeoutMs, TimeUnit.MILLISECONDS)) {
                return Optional.of("it has not finished after " + timeoutMs / 1_000 + " s and is still running");
            }
            return process.exitValue() == 0
                    ? Optional.empty()
                    : Optional.of(
                            output.completeOnTimeout("", 1, TimeUnit.SECONDS).join());
        } catch (IOException e) {
            return Optional.of(program + " cannot be run");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("the node is shutting down");
        }
    }

    private static String read(Process process) {
        try {
            String text = new String(process.getInputStream().readNBytes(MAX_OUTPUT), StandardCharsets.UTF_8).strip();
            return text.substring(Math.max(0, text.length() - MAX_DETAIL));
        } catch (IOException e) {
            return "its output cannot be read";
        }
    }

    /** For a command that ends this node: does not wait for the program and discards its output. */
    Optional<String> runDetached(String verb, int node) {
        try {
            new ProcessBuilder(List.of(program, verb, Integer.toString(node)))
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(program + " cannot be run");
        }
    }
}
