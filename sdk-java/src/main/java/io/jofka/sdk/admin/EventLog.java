package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.EventPage;

/** Events of the cluster, as seen by one node. See {@link Admin} for what all calls have in common. */
public final class EventLog {
    private final AdminRequests calls;

    EventLog(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns events with a higher id and this type prefix (empty for all types), oldest first, at most 1,000. */
    public EventPage after(long id, String typePrefix) {
        String only = typePrefix.isEmpty() ? "" : path("&typePrefix={}", typePrefix);
        return calls.get(EventPage.class, "/events?limit=1000&after=" + id + only);
    }
}
