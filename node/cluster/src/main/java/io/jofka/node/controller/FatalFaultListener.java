package io.jofka.node.controller;

/**
 * Called when the node cannot continue: it must be marked unhealthy and the process terminated. Returns normally and
 * never throws.
 */
@FunctionalInterface
public interface FatalFaultListener {
    void fatal(String what, Throwable cause);
}
