package io.jofka.node.controller.runtime;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ChangeAuthor;
import io.jofka.node.controller.ClientChange;
import io.jofka.node.controller.QuorumAdmin.ChangeResult;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reports commands that clients asked for, with the result of each item. */
final class ClientChanges {
    private volatile Consumer<ClientChange> listener = _ -> {};

    void reportTo(Consumer<ClientChange> next) {
        listener = next;
    }

    /** Submits a command, and reports it when it is complete if the calling thread has an author. */
    <A> CompletableFuture<ControllerReply<A>> submit(
            MetadataCommand<A> command,
            ClusterImage image,
            Supplier<CompletableFuture<ControllerReply<A>>> submission) {
        ChangeAuthor author = ChangeAuthor.current().orElse(null);
        if (author == null) {
            return submission.get();
        }
        List<AuditEntries.Item> items = AuditEntries.of(command, image);
        return submission.get().whenComplete((reply, bug) -> {
            for (int i = 0; i < items.size(); i++) {
                AuditEntries.Item item = items.get(i);
                String result = reply == null ? "INTERNAL" : result(reply, i);
                listener.accept(new ClientChange(author, item.operation(), item.resource(), item.details(), result));
            }
        });
    }

    /** Makes another change, and reports it when it is complete if the calling thread has an author. */
    CompletableFuture<ChangeResult> change(AuditEntries.Item item, Supplier<CompletableFuture<ChangeResult>> change) {
        ChangeAuthor author = ChangeAuthor.current().orElse(null);
        return author == null
                ? change.get()
                : change.get()
                        .whenComplete((handled, _) -> listener.accept(new ClientChange(
                                author,
                                item.operation(),
                                item.resource(),
                                item.details(),
                                switch (handled) {
                                    case ChangeResult.Done _ -> ClientChange.OK;
                                    case ChangeResult.Rejected rejected ->
                                        rejected.fault().name();
                                    case null -> "INTERNAL";
                                })));
    }

    private static String result(ControllerReply<?> reply, int item) {
        return switch (reply) {
            case ControllerReply.Failed<?> failed -> failed.fault().name();
            case ControllerReply.Done<?>(long _, List<?> results) ->
                item < results.size() ? result(results.get(item)) : ClientChange.OK;
            case ControllerReply.Done<?>(long _, Object response) -> result(response);
        };
    }

    private static String result(Object response) {
        return response instanceof Outcome.Rejected<?> no ? no.fault().name() : ClientChange.OK;
    }
}
