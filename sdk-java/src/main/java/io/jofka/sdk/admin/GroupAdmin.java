package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.Group;
import io.jofka.api.model.GroupLag;
import io.jofka.api.model.GroupOffset;
import io.jofka.api.model.GroupOffsetPage;
import io.jofka.api.model.GroupPage;
import io.jofka.api.model.Member;
import io.jofka.api.model.MemberPage;
import io.jofka.api.model.OffsetReset;
import io.jofka.api.model.OffsetResetResult;
import io.jofka.sdk.http.HttpRequest;
import java.util.List;
import java.util.stream.Collectors;

/** Consumer groups, their members, offsets and lag. See {@link Admin} for what all calls have in common. */
public final class GroupAdmin {
    private static final String GROUP = "/groups/{}";
    private static final String OFFSETS = "/groups/{}/offsets";

    private final AdminRequests calls;

    GroupAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns all groups, sorted by name. */
    public List<Group> list() {
        return calls.getAllPages(GroupPage.class, "/groups", GroupPage::items, GroupPage::nextPageToken);
    }

    /** Like {@link #list}, with the current lag of each group in its figures. */
    public List<Group> listWithLag() {
        return calls.getAllPages(GroupPage.class, "/groups?lag=true", GroupPage::items, GroupPage::nextPageToken);
    }

    public Group get(String group) {
        return calls.get(Group.class, path(GROUP, group));
    }

    /** Deletes a group and its offsets. The group must have no members. */
    public void delete(String group) {
        calls.change("DELETE", path(GROUP, group), null);
    }

    /** Returns the offsets that {@link #delete} would remove. */
    public List<GroupOffset> planDelete(String group) {
        return calls.change(GroupOffsetPage.class, "DELETE", path("/groups/{}?dryRun=true", group), null)
                .items();
    }

    /** Returns the lag of a group. */
    public GroupLag lag(String group) {
        return calls.get(GroupLag.class, path("/groups/{}/lag", group));
    }

    public List<Member> members(String group) {
        return calls.getAllPages(
                MemberPage.class, path("/groups/{}/members", group), MemberPage::items, MemberPage::nextPageToken);
    }

    public Member member(String group, String member) {
        return calls.get(Member.class, path("/groups/{}/members/{}", group, member));
    }

    /** Removes a member from its group immediately, whichever protocol it uses. */
    public void removeMember(String group, String member) {
        calls.change("DELETE", path("/groups/{}/members/{}", group, member), null);
    }

    /** Returns the committed offsets of a group. */
    public List<GroupOffset> offsets(String group) {
        return calls.getAllPages(
                GroupOffsetPage.class, path(OFFSETS, group), GroupOffsetPage::items, GroupOffsetPage::nextPageToken);
    }

    /** Changes the committed offsets of a group. The group must have no members. */
    public OffsetResetResult resetOffsets(String group, OffsetReset reset) {
        return calls.change(OffsetResetResult.class, "PATCH", path(OFFSETS, group), reset);
    }

    /** Returns the offsets that {@link #resetOffsets} would commit. */
    public OffsetResetResult planReset(String group, OffsetReset reset) {
        return calls.change(OffsetResetResult.class, "PATCH", path("/groups/{}/offsets?dryRun=true", group), reset);
    }

    /** Deletes the committed offsets of all topics. */
    public void deleteOffsets(String group) {
        calls.change("DELETE", path(OFFSETS, group), null);
    }

    /** Deletes the committed offsets of these topics. An empty list deletes nothing. */
    public void deleteOffsets(String group, List<String> topics) {
        String only = topics.stream().map(HttpRequest::encoded).collect(Collectors.joining(","));
        if (!only.isEmpty()) {
            calls.change("DELETE", path(OFFSETS, group) + "?topics=" + only, null);
        }
    }
}
