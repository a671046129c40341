package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/** A node's access to the object store: ready, checking, failing, unconfigured or unknown. */
public record TierNode(int node, String state, @Nullable String problem, long pendingBytes) {}
