package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.FaultSpec;
import io.jofka.api.model.Lab;

/** The failure lab, if it is enabled. See {@link Admin} for what all calls have in common. */
public final class LabAdmin {
    private final AdminRequests calls;

    LabAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns the active faults of the cluster. */
    public Lab get() {
        return calls.get(Lab.class, "/lab");
    }

    /** Ends all faults on all nodes. */
    public Lab healAll() {
        return calls.sendIdempotent(Lab.class, "POST", "/lab/heal", null);
    }

    /**
     * Injects a fault into a node, or heals it: {@code isolate}, {@code slow-disk}, {@code heal}, {@code kill}, {@code
     * pause}, {@code flip-bit}, ...
     */
    public Lab disturbNode(int node, String verb, FaultSpec fault) {
        return calls.change(Lab.class, "POST", path("/lab/nodes/{}/{}", node, verb), fault);
    }

    /** Cuts or delays the link between two nodes, or makes it lossy. */
    public Lab disturbLink(int from, int to, FaultSpec fault) {
        return calls.sendIdempotent(Lab.class, "PUT", path("/lab/links/{}/{}", from, to), fault);
    }

    public void healLink(int from, int to) {
        calls.change("DELETE", path("/lab/links/{}/{}", from, to), null);
    }
}
