package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Appends that a leader holds back, unwritten, while another replica is about to take over. For the partition's owner only. */
final class PausedAppends {
    private final List<Object> pauses = new ArrayList<>(0);
    private final ArrayDeque<LeaderCommand.Append> held = new ArrayDeque<>(0);

    /** Includes rejected appends, so that a small one cannot overtake a rejected large one. */
    private long offeredBytes;

    boolean isPaused() {
        return !pauses.isEmpty();
    }

    void begin(Object pause) {
        pauses.add(pause);
    }

    void end(Object pause) {
        pauses.remove(pause);
    }

    void hold(LeaderCommand.Append append, FlatCombiner.Limits limits) {
        offeredBytes += append.sizeBytes();
        if (held.isEmpty() || (offeredBytes <= limits.bytes() && held.size() < limits.commands())) {
            held.add(append);
        } else {
            append.future.complete(new ProduceOutcome.Rejected(
                    Fault.LEADER_NOT_AVAILABLE, "The leader of the partition is changing."));
        }
    }

    /** Passes on the held appends in order. If the action throws, that append and the later ones stay held. */
    void release(Consumer<LeaderCommand.Append> action) {
        while (!held.isEmpty()) {
            action.accept(held.getFirst());
            held.removeFirst();
        }
        offeredBytes = 0;
    }
}
