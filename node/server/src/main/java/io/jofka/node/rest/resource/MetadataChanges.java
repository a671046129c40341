package io.jofka.node.rest.resource;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for metadata changes and turns rejections and timeouts into problems. Thread-safe. */
public final class MetadataChanges {

    /** Waited beyond the timeout of a change, before its outcome is reported as unknown. */
    private static final int SLACK_MS = 2_000;

    /** The result of a change and the metadata index that contains it. */
    public record Done<T>(T value, long index) {}

    /** Waits for a change of a single item. {@code prefix} is prepended to the JSON pointer of a rejection. */
    public <T> Done<T> await(CompletableFuture<AdminResult<T>> change, int timeoutMs, String prefix) {
        AdminResult<T> response = join(change, timeoutMs);
        return switch (response.outcomes().getFirst()) {
            case Outcome.Ok<T> ok -> new Done<>(ok.value(), response.index());
            case Outcome.Rejected<T> rejected -> {
                Problem problem = Problem.of(rejected.fault(), rejected.detail());
                throw new ProblemException(
                        rejected.pointer().isEmpty() ? problem : problem.at(prefix + slash(rejected.pointer())));
            }
        };
    }

    private static String slash(String pointer) {
        return pointer.startsWith("/") ? pointer : "/" + pointer;
    }

    /** Waits for a future that should complete within the timeout. */
    public <T> T join(CompletableFuture<T> future, int timeoutMs) {
        try {
            return future.get((long) timeoutMs + SLACK_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new ProblemException(
                    Fault.OUTCOME_UNKNOWN,
                    "The change was not confirmed within " + timeoutMs + " ms; it may still take effect.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Fault.SHUTTING_DOWN, "The node is shutting down; the outcome is unknown.");
        } catch (ExecutionException e) {
            throw new IllegalStateException("a metadata change must return an outcome", e);
        }
    }
}
