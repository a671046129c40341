package io.jofka.sdk.admin;

import io.jofka.api.model.TierGeneration;
import io.jofka.api.model.TierGenerations;
import io.jofka.api.model.TierStatus;
import java.util.List;

/** Tiered storage, and the clusters that have backups in its store. See {@link Admin} for what all calls have in common. */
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

    /** Throws a problem while this cluster needs the source of its restore. Changes nothing. */
    public void adopt() {
        calls.change("POST", "/tier/adopt", null);
    }
}
