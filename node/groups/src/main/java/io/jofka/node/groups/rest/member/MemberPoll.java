package io.jofka.node.groups.rest.member;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.records.read.JsonPageResponse;
import io.jofka.node.records.read.MultiPartitionReader.Unavailable;
import io.jofka.node.records.read.OffsetAt;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.records.read.TopicPage;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.shard.PartitionSet;
import java.util.List;

/** Serves {@code POST .../poll}: commit, heartbeat and one page of records. Thread-safe. */
record MemberPoll(
        DataContext context, MemberCalls calls, MemberCommits commits, MemberReader reader, MemberWriter writer) {
    /**
     * A checked request.
     *
     * @param ack whether to commit the positions of the cursor
     * @param offsets offsets to commit instead; empty for none
     */
    record Poll(boolean ack, List<OffsetAt> offsets, ReadOptions options, RecordFormat format) {}

    void serve(ServerRequest request, ServerResponse response, MemberSession session, Poll poll) {
        if (!poll.offsets().isEmpty()) {
            var _ = commits.commit(session, poll.offsets());
        } else if (poll.ack()) {
            calls.commit(session);
        }
        PartitionSet before = session.partitions();
        List<Unavailable> withoutPosition = calls.syncAssignment(session);
        // If the partitions differ from those of the cursor, answer immediately to report the change.
        ReadOptions options = session.partitions().equals(before)
                ? poll.options()
                : poll.options().withWait(0);
        JsonPageResponse answer = new JsonPageResponse(context, response, poll.format(), true);
        MemberReader.Page page =
                reader.read(session, withoutPosition, options, answer, () -> calls.syncAssignment(session));
        JsonOut out = answer.members().raw(',');
        writer.writeMembership(out, session);
        out.ascii(",\"atEnd\":").ascii(Boolean.toString(page.atEnd()));
        TopicPage.writeDeletedRanges(out, page.lags(), true);
        TopicPage.writeUnavailable(context.responses(), request, out, page.unavailable(), true);
        answer.end();
    }
}
