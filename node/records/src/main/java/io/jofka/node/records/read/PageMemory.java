package io.jofka.node.records.read;

import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.Admission;

/** Counts the batches that JSON reads hold while their clients receive them. Thread-safe. */
record PageMemory(Admission admission) {
    boolean hasRoom(int bytes) {
        return admission.bodies().hasRoom(bytes) && admission.readBytes().hasRoom(bytes);
    }

    /** Throws a problem if there is no room. */
    void enter(int bytes) {
        admission.readBytes().enter(bytes);
        try {
            admission.bodies().enter(bytes);
        } catch (ProblemException full) {
            admission.readBytes().leave(bytes);
            throw full;
        }
    }

    void leave(int bytes) {
        admission.bodies().leave(bytes);
        admission.readBytes().leave(bytes);
    }
}
