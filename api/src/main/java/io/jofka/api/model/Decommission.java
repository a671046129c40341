package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * Progress of a decommission. {@code state} is {@code moving} while replicas move to other nodes, {@code stuck} if some
 * have no other node to move to, {@code empty} if the node holds no replicas, and {@code planned} on a dry run. Once
 * empty, the node can be stopped; the cluster then forgets it, unless it is a voter. {@code waitsFor} is a sentence
 * that says what the decommission waits for: a node that must return, or a decision of yours.
 */
public record Decommission(
        int node,
        String state,
        int replicas,
        int moving,
        int stuck,
        @Nullable String firstStuck,
        boolean voter,
        @Nullable String waitsFor) {}
