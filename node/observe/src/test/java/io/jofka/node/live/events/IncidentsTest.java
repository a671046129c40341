package io.jofka.node.live.events;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.live.events.Incidents.ClusterState;
import io.jofka.node.live.events.Incidents.Step;
import io.jofka.node.live.metrics.PartitionHealth;
import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IncidentsTest {
    private static final long T = 1_767_225_600_000L;
    private static final Set<Integer> ALL = Set.of(1, 2, 3);

    private final Incidents incidents = new Incidents(1);

    private record Image(List<TopicImage> topics, List<NodeImage> nodes) implements BareImage {
        @Override
        public long index() {
            return 1;
        }
    }

    /** Three nodes with one partition that is on all of them. */
    private static ClusterState state(
            long ms, int leader, List<Integer> isr, Set<Integer> fenced, Set<Integer> answering) {
        PartitionImage partition = new PartitionImage(0, List.of(2, 1, 3), isr, List.of(), leader, 0, 0);
        TopicImage topic = new TopicImage("t", new UUID(1, 1), false, List.of(partition), Map.of(), 0, 0);
        List<NodeImage> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(id ->
                        new NodeImage(id, new UUID(0, id), true, true, fenced.contains(id), "", Map.of(), List.of()))
                .toList();
        Image image = new Image(List.of(topic), nodes);
        int controller = answering.contains(2) ? 2 : 3;
        return new ClusterState(T + ms, image, PartitionHealth.of(image), controller, answering);
    }

    private static ClusterState healthy(long ms) {
        return state(ms, 2, List.of(2, 1, 3), Set.of(), ALL);
    }

    private static Event event(long ms, String type, Map<String, Object> details) {
        return Event.of(2, T + ms, type, type, details);
    }

    private static List<String> types(List<Step> steps) {
        return steps.stream().map(Step::type).toList();
    }

    @Test
    void aFlippedBitIsTimedByTheEventsOfItsReplica() {
        Map<String, Object> log = Map.of("partition", "t-0");
        Event flipped = event(0, "lab.flipped", Map.of("node", 2, "partition", "t-0"));
        assertThat(types(incidents.onEvent(flipped, healthy(0))), contains("incident.begun"));
        assertThat(incidents.onEvent(event(1, "log.damaged", Map.of("partition", "t-1")), healthy(1)), is(empty()));
        assertThat(incidents.onEvent(Event.of(3, T, "log.repaired", "", log), healthy(1)), is(empty()));
        assertThat(types(incidents.onEvent(event(4, "log.damaged", log), healthy(9))), contains("incident.detected"));
        assertThat(incidents.update(healthy(100)), is(empty()));
        assertThat(
                types(incidents.onEvent(event(450, "log.repaired", log), healthy(470))), contains("incident.repaired"));
        Incident done = incidents.all().getFirst();
        assertThat(List.of(done.detectedMs, done.repairedMs), contains(4L, 450L));
        assertThat(incidents.isAllClosed(), is(true));
    }

    @Test
    void aFlippedBitThatIsNotRepairedHidesNoFailureAndIsGivenUp() {
        var _ = incidents.onEvent(event(0, "lab.flipped", Map.of("node", 2, "partition", "t-0")), healthy(0));
        assertThat(
                types(incidents.onEvent(event(9, "node.silent", Map.of("node", 2)), healthy(9))),
                contains("incident.begun", "incident.detected"));
        var _ = incidents.update(healthy(300_000));
        assertThat(incidents.isAllClosed(), is(false));
        var _ = incidents.update(healthy(300_001));
        assertThat(incidents.isAllClosed(), is(true));
    }

    @Test
    void theStopwatchOfALeaderThatIsKilledAndStartedAgain() {
        Event killed = event(0, "lab.killed", Map.of("node", 2, "afterMs", 300));
        assertThat(types(incidents.onEvent(killed, healthy(0))), contains("incident.begun"));
        assertThat(incidents.update(healthy(310)), is(empty()));
        Set<Integer> left = Set.of(1, 3);
        ClusterState gone = state(600, 2, List.of(2, 1, 3), Set.of(), left);
        assertThat(
                types(incidents.onEvent(event(600, "node.silent", Map.of("node", 2)), gone)),
                contains("incident.detected"));
        assertThat(types(incidents.update(gone)), contains("incident.controller"));
        assertThat(types(incidents.update(state(900, 1, List.of(1, 3), Set.of(2), left))), contains("incident.led"));
        assertThat(incidents.update(state(5_000, 1, List.of(1, 3), Set.of(2), left)), is(empty()));
        assertThat(incidents.update(state(8_000, 1, List.of(1, 3), Set.of(), ALL)), is(empty()));
        assertThat(types(incidents.update(healthy(9_300))), contains("incident.recovered"));
        Incident causeEnded = incidents.all().getFirst();
        assertThat(causeEnded.leaders, is(1));
        assertThat(causeEnded.detectedMs, is(300L));
        assertThat(causeEnded.controllerMs, is(300L));
        assertThat(causeEnded.ledMs, is(600L));
        assertThat(causeEnded.inSyncMs, is(9_000L));
        assertThat(incidents.isAllClosed(), is(true));
    }

    @Test
    void aLeaderThatDoesNotAnswerIsNoLeaderInTheIncidentOfAnotherNode() {
        // without a quorum, the metadata goes on naming node 2 as the leader
        ClusterState alone = state(0, 2, List.of(2, 1, 3), Set.of(), Set.of(1));
        var _ = incidents.onEvent(event(0, "node.silent", Map.of("node", 3)), alone);
        var _ = incidents.update(alone);
        var _ = incidents.update(state(5_000, 2, List.of(2, 1, 3), Set.of(), Set.of(1, 3)));
        Incident incident = incidents.all().getFirst();
        assertThat(List.of(incident.ledMs, incident.inSyncMs), contains(Incident.NOT_YET, Incident.NOT_YET));
        var _ = incidents.update(healthy(9_000));
        assertThat(List.of(incident.ledMs, incident.inSyncMs), contains(9_000L, 9_000L));
    }

    @Test
    void aNodeThatNobodyKilledOnPurposeIsOneToo() {
        ClusterState gone = state(0, 2, List.of(2, 1, 3), Set.of(), Set.of(1, 3));
        Event silent = event(0, "node.silent", Map.of("node", 2));
        assertThat(types(incidents.onEvent(silent, gone)), contains("incident.begun", "incident.detected"));
        assertThat(incidents.all().getFirst().cause, is("silence"));
    }

    @Test
    void whoIsStoppedOrCutOffMakesNoIncidentOfOthers() {
        incidents.onEvent(event(0, "node.stopping", Map.of("node", 2)), healthy(0));
        assertThat(incidents.onEvent(event(1, "node.silent", Map.of("node", 2)), healthy(1)), is(empty()));
        incidents.onEvent(event(2, "lab.begun", Map.of("node", 1, "verb", "isolate")), healthy(2));
        assertThat(incidents.onEvent(event(3, "node.silent", Map.of("node", 3)), healthy(3)), is(empty()));
        assertThat(incidents.all().size(), is(1));
    }

    @Test
    void whatNobodyNoticesEndsByItself() {
        incidents.onEvent(event(0, "lab.begun", Map.of("node", 3, "verb", "pause")), healthy(0));
        incidents.onEvent(event(400, "lab.healed", Map.of("node", 3, "verb", "pause")), healthy(400));
        assertThat(incidents.update(healthy(500)), is(empty()));
        assertThat(incidents.isAllClosed(), is(false));
        assertThat(incidents.update(healthy(6_000)), is(empty()));
        assertThat(incidents.isAllClosed(), is(true));
        assertThat(incidents.all().getFirst().inSyncMs, is(Incident.NOT_YET));
    }
}
