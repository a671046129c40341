package io.jofka.node.controller.runtime;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.RemoteCommits;
import io.jofka.node.controller.RestoreSteps;
import io.jofka.node.controller.TableAdmin;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Submits commands that have an outcome for each of their items. Thread-safe. */
record ItemCommands(CommandSubmitter submitter, LocalMetadataImages images, MetadataPropagation propagation)
        implements TableAdmin, RemoteCommits, RestoreSteps {
    /** A shorter timeout would expire before a commit can be expected. */
    private static final int MIN_TIMEOUT_MS = 1_000;

    private static final int MAX_TIMEOUT_MS = 300_000;
    private static final int COMMIT_TIMEOUT_MS = 10_000;

    /** @param count number of items, all of which are refused if the command fails */
    <A, V> CompletableFuture<AdminResult<V>> submit(
            MetadataCommand<A> command,
            int count,
            boolean validateOnly,
            int timeoutMs,
            Function<A, List<Outcome<V>>> items) {
        return submitter
                .submit(command, validateOnly, Math.clamp(timeoutMs, MIN_TIMEOUT_MS, MAX_TIMEOUT_MS))
                .thenApply(reply -> switch (reply) {
                    case ControllerReply.Done<A>(long index, A results) ->
                        new AdminResult<>(index, items.apply(results));
                    case ControllerReply.Failed<A>(Fault fault, String detail) ->
                        new AdminResult<>(
                                images.image().index(),
                                Collections.nCopies(count, new Outcome.Rejected<>(fault, detail, "")));
                });
    }

    /** @param convert makes the outcome for the caller from an item and the controller's outcome for it */
    <I, V, T> CompletableFuture<AdminResult<T>> submitItems(
            MetadataCommand<List<Outcome<V>>> command,
            List<I> items,
            boolean validateOnly,
            int timeoutMs,
            BiFunction<I, Outcome<V>, Outcome<T>> convert) {
        return submit(
                command,
                items.size(),
                validateOnly,
                timeoutMs,
                results -> IntStream.range(0, results.size())
                        .mapToObj(i -> convert.apply(items.get(i), results.get(i)))
                        .toList());
    }

    /** Completes when all nodes that answer have applied the change. */
    <V> CompletableFuture<AdminResult<V>> awaitPropagation(CompletableFuture<AdminResult<V>> change) {
        return change.thenCompose(
                response -> propagation.await(response.index()).thenApply(_ -> response));
    }

    @Override
    public CompletableFuture<AdminResult<Long>> restore(long revision, List<MetadataRecord> records, int timeoutMs) {
        return awaitPropagation(
                submit(new MetadataCommand.Restore(revision, List.copyOf(records)), 1, false, timeoutMs, List::of));
    }

    @Override
    public CompletableFuture<List<Outcome<Long>>> commit(List<MetadataCommand.RemoteCommit> commits) {
        return submit(
                        new MetadataCommand.CommitRemote(List.copyOf(commits)),
                        commits.size(),
                        false,
                        COMMIT_TIMEOUT_MS,
                        results -> results)
                .thenApply(AdminResult::outcomes);
    }

    @Override
    public CompletableFuture<AdminResult<Long>> change(
            String table, long revision, Map<String, Optional<ByteString>> rows, int timeoutMs) {
        return awaitPropagation(submit(
                new MetadataCommand.ChangeTable(table, revision, Map.copyOf(rows)), 1, false, timeoutMs, List::of));
    }
}
