package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;

/** Why a request is rejected. */
record GroupRejection(Fault fault, String detail) {
    void respond(Step step, long ticket) {
        step.reject(ticket, fault, detail);
    }
}
