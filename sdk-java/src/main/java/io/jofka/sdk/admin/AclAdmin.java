package io.jofka.sdk.admin;

import io.jofka.api.model.AccessAnswer;
import io.jofka.api.model.AccessQuestion;
import io.jofka.api.model.Acl;
import io.jofka.api.model.AclFilter;
import io.jofka.api.model.AclList;
import io.jofka.api.model.AclPage;
import io.jofka.api.model.Denial;
import io.jofka.api.model.DenialPage;
import java.util.List;

/** The ACLs of the cluster. See {@link Admin} for what all calls have in common. */
public final class AclAdmin {
    private static final AclFilter ALL = new AclFilter(null, null, null, null, null, null, null);

    private final AdminRequests calls;

    AclAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    public List<Acl> list() {
        return calls.getAllPages(AclPage.class, "/acls", AclPage::items, AclPage::nextPageToken);
    }

    /** Returns the ACLs that a filter selects. */
    public List<Acl> list(AclFilter filter) {
        return filter.equals(ALL)
                ? list()
                : calls.change(AclList.class, "POST", "/acls/delete?dryRun=true", filter)
                        .items();
    }

    /** Creates ACLs, and returns them complete. Those that exist already are no error. */
    public List<Acl> create(List<Acl> acls) {
        return calls.sendIdempotent(AclList.class, "POST", "/acls", new AclList(acls))
                .items();
    }

    /** Deletes the ACLs that a filter selects, and returns them. */
    public List<Acl> delete(AclFilter filter) {
        return calls.change(AclList.class, "POST", "/acls/delete", filter).items();
    }

    /** Returns the last requests that nodes denied, or would deny, the most recent one first. */
    public List<Denial> denials() {
        return calls.get(DenialPage.class, "/denials?limit=1000").items();
    }

    /** Returns whether a principal may do something, and why. */
    public AccessAnswer check(AccessQuestion question) {
        return calls.change(AccessAnswer.class, "POST", "/acls/check", question);
    }
}
