package io.jofka.node.groups.rest.member;

import io.jofka.node.records.read.OffsetAt;
import io.jofka.node.records.read.ReadOptionFields;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.body.Unwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of a poll.
 *
 * @param ack {@code auto} to commit the positions of the cursor, or {@code none}
 * @param offsets offsets to commit instead
 */
record PollBody(
        @Nullable String cursor,
        @Nullable String ack,
        @Nullable List<OffsetAt> offsets,
        @Unwrapped ReadOptionFields options) {
    /** Returns whether to commit the positions of the cursor, or throws a problem. */
    boolean isAck() {
        return BodyFields.choice("ack", ack, List.of("auto", "none")).equals("auto");
    }
}
