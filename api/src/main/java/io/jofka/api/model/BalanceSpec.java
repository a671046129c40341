package io.jofka.api.model;

/** Sets the balancer's mode: auto, propose, off, or default for the mode that the cluster was started with. */
public record BalanceSpec(String mode) {}
