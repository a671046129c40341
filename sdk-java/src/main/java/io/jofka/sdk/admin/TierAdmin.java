package io.jofka.sdk.admin;

import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoreSpec;
import io.jofka.api.model.TierGeneration;
import io.jofka.api.model.TierGenerations;
import io.jofka.api.model.TierStatus;
import java.util.List;

/** Tiered storage, and restoring a lost cluster from it. See {@link Admin} for what all calls have in common. */
public final class TierAdmin {
    private final AdminRequests calls;

    TierAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    public TierStatus get() {
        return calls.get(TierStatus.class, "/tier");
    }

    /** Returns the clusters that have backups in the store, newest first. */
    public List<TierGeneration> generations() {
        return calls.get(TierGenerations.class, "/tier/generations").items();
    }

    /** Restores a lost cluster into this new one, and waits up to a day. Repeat the call if it fails. */
    public RestoreReport restore(RestoreSpec spec) {
        return calls.postLongRunning(RestoreReport.class, "/tier/restore", spec);
    }

    /** Returns what {@link #restore} would do. */
    public RestoreReport planRestore(RestoreSpec spec) {
        return calls.postLongRunning(RestoreReport.class, "/tier/restore?dryRun=true", spec);
    }

    /**
     * Throws a problem while this cluster needs the source of its restore. Changes nothing.
     *
     * @param force has no effect
     */
    public void adopt(boolean force) {
        calls.change("POST", "/tier/adopt?force=" + force, null);
    }
}
