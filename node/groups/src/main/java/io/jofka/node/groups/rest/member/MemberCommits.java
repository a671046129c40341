package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.rest.CommittedOffsets;
import io.jofka.node.records.read.OffsetAt;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Commits offsets that a member names explicitly. Thread-safe. */
record MemberCommits(MemberCalls calls, MetadataImages images) {
    /** Throws a problem that locates each offset that was not committed; the others are committed. Returns them. */
    List<NewOffset> commit(MemberSession session, List<OffsetAt> offsets) {
        List<NewOffset> requested = new ArrayList<>(offsets.size());
        List<Integer> indexes = new ArrayList<>();
        for (int i = 0; i < offsets.size(); i++) {
            OffsetAt at = offsets.get(i);
            if (!CommittedOffsets.isOfDeletedTopic(images, at.topic(), at.topicId(), i)) {
                requested.add(CommittedOffsets.of(images.current(), at.topic(), at.partition(), at.offset(), i));
                indexes.add(i);
            }
        }
        List<Optional<Fault>> results = requested.isEmpty() ? List.of() : calls.commit(session, requested, false);
        List<Optional<Fault>> all = new ArrayList<>(Collections.nCopies(offsets.size(), Optional.empty()));
        List<NewOffset> done = new ArrayList<>();
        for (int i = 0; i < requested.size(); i++) {
            all.set(indexes.get(i), results.get(i));
            if (results.get(i).isEmpty()) {
                done.add(requested.get(i));
            }
        }
        session.committed(done);
        CommittedOffsets.report(all, "offsets were not committed");
        return done;
    }
}
