package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.records.read.OffsetAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Commits offsets that a member names explicitly. Thread-safe. */
record MemberCommits(MemberCalls calls, MetadataImages images) {
    /** Throws a problem that locates each offset that was not committed; the others are committed. */
    void commit(MemberSession session, List<OffsetAt> offsets) {
        List<NewOffset> requested = new ArrayList<>(offsets.size());
        for (OffsetAt at : offsets) {
            requested.add(
                    CommittedOffsets.of(images.current(), at.topic(), at.partition(), at.offset(), requested.size()));
        }
        List<Optional<Fault>> results = calls.commit(session, requested, false);
        List<NewOffset> done = new ArrayList<>();
        for (int i = 0; i < requested.size(); i++) {
            if (results.get(i).isEmpty()) {
                done.add(requested.get(i));
            }
        }
        session.committed(done);
        CommittedOffsets.report(results, "offsets were not committed");
    }
}
