package io.jofka.sdk.admin;

import io.jofka.api.model.Quota;
import io.jofka.api.model.QuotaPage;
import java.util.List;

/** The quotas of clients. See {@link Admin} for what all calls have in common. */
public final class QuotaAdmin {
    private static final String QUOTAS = "/quotas";

    private final AdminRequests calls;

    QuotaAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    public List<Quota> list() {
        return calls.getAllPages(QuotaPage.class, QUOTAS, QuotaPage::items, QuotaPage::nextPageToken);
    }

    /** Sets the limits that have a value and removes those that are null. Returns all limits of these clients. */
    public Quota alter(Quota changes) {
        return calls.sendIdempotent(Quota.class, "PATCH", QUOTAS, changes);
    }
}
