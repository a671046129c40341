package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.InternalTopic;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.transactions.machine.Participant;
import io.jofka.node.transactions.machine.TransactionRequest.FindOpen;
import io.jofka.node.transactions.machine.TransactionResponse.Completed;
import io.jofka.node.transactions.machine.TransactionResponse.Found;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the coordinators on all nodes which transactions they know. The answer is complete or a refusal: a transaction
 * that is not in it is unknown to the whole cluster. Thread-safe; never blocks.
 */
record TransactionSearch(
        int self,
        InternalTopic topic,
        MetadataImages images,
        TransactionCalls calls,
        TransactionSearch.LocalSearch here) {
    /** Asks the coordinator of a shard on this node. */
    @FunctionalInterface
    interface LocalSearch {
        CompletableFuture<Outcome<Found>> ask(TopicPartition shard, FindOpen request, int timeoutMs);
    }

    /** Finds those that belong to a transaction which is open or being ended. */
    CompletableFuture<Outcome<Found>> find(List<Participant> participants, int timeoutMs) {
        if (images.contact() != MetadataImages.ControllerContact.CURRENT) {
            return rejected("This node has no contact to the active controller.");
        }
        FindOpen request = new FindOpen(participants);
        Map<Integer, List<TopicPartition>> shards = new TreeMap<>();
        for (TopicImage state : topic.current().stream().toList()) {
            for (PartitionImage shard : state.partitions()) {
                shards.computeIfAbsent(shard.leader(), _ -> new ArrayList<>())
                        .add(new TopicPartition(state.id(), shard.partition()));
            }
        }
        if (shards.keySet().stream().anyMatch(leader -> leader < 0)) {
            return rejected("Some transactions have no coordinator at the moment.");
        }
        return mergeResults(shards.entrySet().stream()
                .map(entry -> entry.getKey() == self
                        ? findHere(entry.getValue(), request, timeoutMs)
                        : calls.findOpen(entry.getKey(), entry.getValue(), request, timeoutMs))
                .toList());
    }

    private static CompletableFuture<Outcome<Found>> rejected(String detail) {
        return CompletableFuture.completedFuture(new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, detail));
    }

    /** Asks the coordinators of these shards, which this node is expected to lead. */
    CompletableFuture<Outcome<Found>> findHere(List<TopicPartition> shards, FindOpen request, int timeoutMs) {
        return mergeResults(shards.stream()
                .map(shard -> here.ask(shard, request, timeoutMs))
                .toList());
    }

    private static CompletableFuture<Outcome<Found>> mergeResults(List<CompletableFuture<Outcome<Found>>> responses) {
        return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
                .thenApply(_ -> {
                    List<Participant> known = new ArrayList<>();
                    List<Completed> completed = new ArrayList<>();
                    for (CompletableFuture<Outcome<Found>> response : responses) {
                        switch (response.resultNow()) {
                            case Outcome.Ok<Found>(Found found) -> {
                                known.addAll(found.known());
                                completed.addAll(found.completed());
                            }
                            case Outcome.Rejected<Found>(Fault _, String detail, String _) -> {
                                return new Outcome.Rejected<>(Fault.COORDINATOR_NOT_AVAILABLE, detail);
                            }
                        }
                    }
                    return new Outcome.Ok<>(new Found(known, completed));
                });
    }
}
