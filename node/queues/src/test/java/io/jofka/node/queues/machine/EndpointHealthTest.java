package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.proto.State;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EndpointHealthTest {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();
    private static final String URL = "https://example.com/hooks";

    private final QueueHistory limits = new QueueHistory(1);
    private final QueueState queue = new QueueState(SimulatedTopic.QUEUE, limits);
    private long revision;

    @Test
    void daysWithoutAnythingToSendAreNoOutage() {
        put(URL, false, 1);
        InFlightRange delayedByItsProducer = waiting(2);
        delayedByItsProducer.reason = "";
        InFlightRange first = waiting(0);
        fail(500, 1);
        queue.finish(first, JobOutcome.Kind.CANCELLED, 2 * DAY_MS);
        queue.endpoint.tick(2 * DAY_MS);
        var _ = waiting(1);

        fail(502, 9);
        assertThat(queue.endpoint.isDisabled(), is(false));
        queue.endpoint.tick(10 * DAY_MS);
        fail(502, 14);
        assertThat(queue.endpoint.isDisabled(), is(true));
    }

    @Test
    void theDaysOfAPauseAreNoOutage() {
        put(URL, false, 1);
        var _ = waiting(0);
        fail(500, 1);
        put(URL, true, 2);
        put(URL, false, 9);

        fail(502, 9);

        assertThat(queue.endpoint.isDisabled(), is(false));
    }

    @Test
    void aPutAtEveryDeployNeitherUsesAttemptsNorProlongsTheLifeOfAnAbandonedEndpoint() {
        put(URL, false, 1);
        List<InFlightRange> jobs =
                IntStream.range(0, 12).mapToObj(this::waiting).toList();
        fail(503, 1);

        put(URL, false, 6);
        assertThat(
                "only a probe, which has got its attempt back",
                jobs.stream()
                        .filter(job -> job.state == State.READY)
                        .map(job -> job.deliveries)
                        .toList(),
                is(List.of(0)));
        fail(503, 6);

        assertThat(queue.endpoint.isDisabled(), is(true));
        assertThat(queue.endpoint.stored().getFailingSinceMs(), is(DAY_MS));
    }

    @Test
    void aJobThatKeepsFailingDoesNotGetEveryProbe() {
        put(URL, false, 1);
        InFlightRange bad = waiting(0);
        InFlightRange good = waiting(1);
        long dueMs = bad.timeMs;
        fail(503, 1);
        put(URL, false, 2);
        queue.open.remove(bad);
        assertThat(waiting(0).timeMs, is(dueMs));

        queue.endpoint.tick(3 * DAY_MS);

        assertThat(good.state, is(State.READY));
    }

    @Test
    void onlyAnotherUrlEnablesAPushWhoseEndpointIsGone() {
        put(URL, true, 1);
        var _ = waiting(0);
        fail(410, 1);

        put(URL, true, 7);
        assertThat(queue.endpoint.isDisabled(), is(true));
        put(URL + "/new", true, 8);
        assertThat(queue.endpoint.isDisabled(), is(false));
    }

    private void put(String url, boolean isPaused, int day) {
        SimulatedTopic topic = new SimulatedTopic(limits.settings(false, 10, isPaused));
        topic.push = PushTarget.newBuilder()
                .setUrl(url)
                .setRevision(++revision)
                .setDisableAfterMs(5 * DAY_MS)
                .build();
        queue.define(topic.view().queue(queue.id).orElseThrow(), topic.view(), day * DAY_MS);
    }

    /** Adds a job that backs off after its first attempt. */
    private InFlightRange waiting(int offset) {
        InFlightRange job = new InFlightRange(queue.roundRobin.getFirst(), offset, 0);
        job.count = 1;
        job.state = State.DELAYED;
        job.deliveries = 1;
        job.reason = "It has failed.";
        job.timeMs = 100 * DAY_MS + offset;
        queue.open.add(job);
        return job;
    }

    private void fail(int status, int day) {
        Attempt.Builder attempt = Attempt.newBuilder().setStatus(status).setError("It has failed.");
        var _ = queue.endpoint.judge(Ack.newBuilder().setAttempt(attempt).build(), day * DAY_MS);
    }
}
