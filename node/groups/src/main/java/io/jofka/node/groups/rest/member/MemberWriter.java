package io.jofka.node.groups.rest.member;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.records.read.Position;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Map;

/** Writes the state of a member to responses. Thread-safe. */
record MemberWriter(MetadataImages images) {
    /** Writes {@code memberEpoch}, {@code assignment}, {@code revoked} unless it is empty, and {@code cursor}. */
    void writeMembership(JsonOut out, MemberSession session) {
        out.ascii("\"memberEpoch\":").number(session.epoch());
        partitions(out.ascii(",\"assignment\":"), session.assigned());
        if (!session.revoked().isEmpty()) {
            partitions(out.ascii(",\"revoked\":"), session.revoked());
        }
        out.ascii(",\"cursor\":\"").ascii(session.cursor()).raw('"');
    }

    /** Writes {@code positions}: where to read each partition of the member. */
    void positions(JsonOut out, MemberSession session) {
        out.ascii(",\"positions\":[");
        String comma = "";
        for (Position position : session.positions()) {
            out.ascii(comma).ascii("{\"topic\":").string(position.topic());
            out.ascii(",\"partition\":").number(position.partition().partition());
            out.ascii(",\"offset\":").number(position.next()).raw('}');
            comma = ",";
        }
        out.raw(']');
    }

    private void partitions(JsonOut out, Iterable<TopicPartition> partitions) {
        out.raw('[');
        String comma = "";
        for (Map.Entry<String, List<Integer>> topic :
                PartitionNames.of(images.current(), partitions).entrySet()) {
            out.ascii(comma).ascii("{\"topic\":").string(topic.getKey()).ascii(",\"partitions\":[");
            for (int i = 0; i < topic.getValue().size(); i++) {
                out.ascii(i == 0 ? "" : ",").number(topic.getValue().get(i));
            }
            out.ascii("]}");
            comma = ",";
        }
        out.raw(']');
    }
}
