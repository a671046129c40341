package io.jofka.node.broker.forward;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardCodecTest {
    @Test
    void theFactsOfARejectedFetchDoNotDependOnItsDetail() {
        PartitionOffsets offsets = PartitionOffsets.UNKNOWN;
        for (FetchOutcome sent : List.of(
                new FetchOutcome.Rejected(Fault.REMOTE_UNAVAILABLE, "Any words.", offsets, -1, true, 0),
                new FetchOutcome.Rejected(Fault.REMOTE_UNAVAILABLE, FetchOutcome.LOADING, offsets),
                new FetchOutcome.Rejected(Fault.RECORDS_LOST, "Any words.", offsets, -1, false, 7))) {
            assertThat(ForwardCodec.of(ForwardCodec.of(sent, false)), is(sent));
        }
    }
}
