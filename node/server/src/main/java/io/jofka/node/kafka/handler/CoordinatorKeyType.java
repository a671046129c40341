package io.jofka.node.kafka.handler;

import io.jofka.node.access.ResourceType;
import io.jofka.node.coordinator.ShardLocation;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * A type of key in FindCoordinator.
 *
 * @param resource what the client must be allowed to describe
 * @param lookup finds the coordinator of a key within a timeout in milliseconds
 */
public record CoordinatorKeyType(
        ResourceType resource, BiFunction<String, Integer, CompletableFuture<ShardLocation>> lookup) {}
