package io.jofka.node.records.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.records.kafka.FetchSessions.FetchContext;
import io.jofka.node.sim.SimulatedClock;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Sessions take a bounded part of the heap. */
final class FetchRoomTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final FetchSessions sessions = new FetchSessions(100, clock, new SecureRandomSource());

    private static List<FetchTopic> topics(int from, int count) {
        return topics("t", from, count);
    }

    private static List<FetchTopic> topics(String name, int from, int count) {
        return List.of(new FetchTopic()
                .setTopic(name)
                .setPartitions(IntStream.range(from, from + count)
                        .mapToObj(partition -> new FetchPartition().setPartition(partition))
                        .toList()));
    }

    private int open(int partitions) {
        FetchResponseData response = new FetchResponseData();
        sessions.maybeOpenSession(new FetchContext.Full(topics(0, partitions), true), false, response);
        return response.sessionId();
    }

    private FetchContext next(int session, int epoch, List<FetchTopic> topics) {
        return sessions.newContext(
                new FetchRequestData()
                        .setSessionId(session)
                        .setSessionEpoch(epoch)
                        .setTopics(topics),
                false);
    }

    @Test
    void aFullNodeOpensNoSessionUntilOthersAreIdle() {
        int first = open(60);
        assertThat(first, is(greaterThan(0)));
        assertThat(open(60), is(0));
        clock.advanceMs(121_000);
        assertThat(open(60), is(greaterThan(0)));
        assertThat(next(first, 1, List.of()), is(new FetchContext.Rejected(Errors.FETCH_SESSION_ID_NOT_FOUND)));
    }

    @Test
    void aSessionThatOutgrowsTheRoomEnds() {
        int session = open(60);
        assertThat(next(session, 1, topics(60, 30)) instanceof FetchContext.Incremental, is(true));
        assertThat(next(session, 2, topics(90, 30)), is(new FetchContext.Rejected(Errors.FETCH_SESSION_ID_NOT_FOUND)));
        assertThat("its room is free", open(100), is(greaterThan(0)));
    }

    @Test
    void namesThatNoTopicCanHaveAreNotKept() {
        String name = "t".repeat(250);
        FetchResponseData response = new FetchResponseData();
        sessions.maybeOpenSession(new FetchContext.Full(topics(name, 0, 60), true), false, response);
        assertThat(response.sessionId(), is(0));
        assertThat(
                next(open(60), 1, topics(name, 0, 1)),
                is(new FetchContext.Rejected(Errors.FETCH_SESSION_ID_NOT_FOUND)));
        assertThat("its room is free", open(100), is(greaterThan(0)));
    }
}
