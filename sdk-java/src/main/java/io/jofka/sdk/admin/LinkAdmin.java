package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkList;
import io.jofka.api.model.LinkPatch;
import io.jofka.api.model.LinkReset;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.Promotion;
import io.jofka.api.model.PromotionSpec;
import java.time.Duration;
import java.util.List;

/** Links, which keep read-only copies of another cluster's topics. See {@link Admin} for what all calls have in common. */
public final class LinkAdmin {
    private static final String LINK = "/links/{}";

    private final AdminRequests calls;

    LinkAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all links, without the lag of their topics. */
    public List<LinkInfo> list() {
        return calls.get(LinkList.class, "/links").items();
    }

    public LinkInfo get(String link) {
        return calls.get(LinkInfo.class, path(LINK, link));
    }

    public LinkInfo create(LinkSpec link) {
        return calls.postLongRunning(LinkInfo.class, "/links", link);
    }

    /** Returns what {@link #create} would copy, and what not. */
    public LinkInfo planCreate(LinkSpec link) {
        return calls.postLongRunning(LinkInfo.class, "/links?dryRun=true", link);
    }

    public LinkInfo update(String link, LinkPatch changes) {
        return calls.sendIdempotent(LinkInfo.class, "PATCH", path(LINK, link), changes);
    }

    /** Its topics must be promoted or deleted. */
    public void delete(String link) {
        calls.change("DELETE", path(LINK, link), null);
    }

    /** Waits until the copies equal their source, and makes all of them writable or none. Repeat the call if its outcome is unknown. */
    public Promotion promote(String link, PromotionSpec promotion, Duration wait) {
        return calls.postLongRunning(
                Promotion.class, path(LINK + "/promote?waitMs={}", link, wait.toMillis()), promotion);
    }

    /** Returns what {@link #promote} would wait for, and what it would leave behind. */
    public Promotion planPromote(String link, PromotionSpec promotion) {
        return calls.postLongRunning(Promotion.class, path(LINK + "/promote?dryRun=true", link), promotion);
    }

    /** Deletes copies with their records, and copies them again. */
    public LinkInfo reset(String link, List<String> topics) {
        return calls.postLongRunning(LinkInfo.class, path(LINK + "/reset", link), new LinkReset(topics));
    }
}
