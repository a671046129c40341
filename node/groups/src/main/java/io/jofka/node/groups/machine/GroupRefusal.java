package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;

/** Why a request is rejected. */
record GroupRefusal(Fault fault, String detail) {
    void answer(Step step, long ticket) {
        step.refuse(ticket, fault, detail);
    }
}
