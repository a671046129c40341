package io.jofka.api.model;

import java.util.List;

/** The generations in the object store, newest first. */
public record TierGenerations(List<TierGeneration> items) {}
