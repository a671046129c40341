package io.jofka.node.lab;

import java.util.List;

/**
 * The faults in the whole cluster.
 *
 * @param silent nodes that did not answer: they are suspended or not running
 */
public record LabState(List<Running> faults, List<Integer> silent) {
    public LabState {
        faults = List.copyOf(faults);
        silent = List.copyOf(silent);
    }

    /** An active fault and its remaining time. */
    public record Running(InjectedFault fault, long leftMs) {}
}
