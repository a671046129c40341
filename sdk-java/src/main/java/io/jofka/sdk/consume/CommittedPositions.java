package io.jofka.sdk.consume;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.GroupOffsetPage;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The committed offsets of a group, and the partitions whose offsets a transaction may still change. */
record CommittedPositions(Map<PartitionName, Long> offsets, Set<PartitionName> pending) {
    /** Asks the coordinator. {@code group} is empty for a consumer without one. */
    static CommittedPositions of(Nodes nodes, String group) {
        CommittedPositions all = new CommittedPositions(new HashMap<>(), new HashSet<>());
        String address = "/api/v1/groups/" + HttpRequest.encoded(group) + "/offsets?limit=1000";
        try {
            for (String next = group.isEmpty() ? null : address; next != null; ) {
                GroupOffsetPage page = nodes.call(HttpRequest.get(next)).as(GroupOffsetPage.class);
                page.items()
                        .forEach(one -> all.offsets.put(new PartitionName(one.topic(), one.partition()), one.offset()));
                all.pending.addAll(GroupAssignment.partitions(Objects.requireNonNullElse(page.pending(), List.of())));
                String token = page.nextPageToken();
                next = token == null ? null : address + "&pageToken=" + HttpRequest.encoded(token);
            }
        } catch (ProblemException e) {
            if (!e.is(Fault.GROUP_ID_NOT_FOUND)) {
                throw e;
            }
        }
        return all;
    }
}
