package io.jofka.node.lab;

import io.jofka.api.model.Lab;
import io.jofka.api.model.LabFault;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the state of the failure lab to its API representation. */
final class LabViews {
    static final String HOW_TO_OPEN =
            "The failure lab is disabled. To enable it, start the node with jofka.lab.enabled=true"
                    + " (./jofka up jofka.lab.enabled=true, or ./jofka up --nodes 3 --lab).";

    private LabViews() {}

    static Lab off() {
        return new Lab(false, List.of(), List.of(), List.of(), HOW_TO_OPEN);
    }

    static Lab of(LabService lab, LabState state) {
        boolean supervised = lab.isSupervised();
        @Nullable
        String note =
                supervised ? null : "resume and restart require a supervisor program, set with jofka.lab.supervisor.";
        return new Lab(
                true,
                Stream.of(LabVerb.values())
                        .filter(verb -> supervised || !verb.isSupervised())
                        .map(LabVerb::text)
                        .toList(),
                state.faults().stream().map(LabViews::fault).toList(),
                state.silent(),
                note);
    }

    private static LabFault fault(LabState.Running running) {
        InjectedFault fault = running.fault();
        boolean link = fault.kind() == InjectedFault.Kind.LINK;
        return new LabFault(
                fault.kind().verb(),
                link ? null : fault.node(),
                link ? fault.node() : null,
                link ? fault.to() : null,
                fault.delayMs() == 0 ? null : fault.delayMs(),
                fault.lossPercent() == 0 ? null : fault.lossPercent(),
                (int) ((running.leftMs() + 999) / 1_000));
    }
}
