package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRecord.StreamsClient;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupRequest.StreamsHeartbeat;
import io.jofka.node.groups.message.GroupRequest.TaskIds;
import io.jofka.node.groups.message.GroupRequest.TaskLists;
import io.jofka.node.groups.message.GroupRequest.TaskOffset;
import io.jofka.node.groups.message.GroupResponse.StreamsHeartbeatResult;
import io.jofka.node.groups.streams.Topology;
import io.jofka.node.groups.streams.Topology.InternalTopic;
import io.jofka.node.groups.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A member of a streams group that takes each assignment at once. */
final class StreamsMember {
    /** Reads the topic lines, and counts with a state that has a changelog. */
    static final Topology COUNT = new Topology(
            0,
            List.of(new Subtopology(
                    "0",
                    List.of("lines"),
                    List.of(),
                    List.of(),
                    List.of(new InternalTopic("changes", 0, 0, Map.of("cleanup.policy", "compact"))),
                    List.of())));

    private final Coordinator coordinator;
    final String id;
    private final String process;
    private final Optional<String> instance;
    Topology topology = COUNT;
    Optional<List<TaskOffset>> restored = Optional.empty();
    boolean stops;
    int epoch;
    TaskLists tasks = TaskLists.NONE;

    StreamsMember(Coordinator coordinator, String id, String process, Optional<String> instance) {
        this.coordinator = coordinator;
        this.id = id;
        this.process = process;
        this.instance = instance;
    }

    StreamsMember(Coordinator coordinator, String id, String process) {
        this(coordinator, id, process, Optional.empty());
    }

    StreamsHeartbeat request(int at) {
        boolean joins = at == ConsumerHeartbeat.JOIN;
        return new StreamsHeartbeat(
                "g",
                id,
                at,
                instance,
                Optional.empty(),
                joins ? OptionalInt.of(5_000) : OptionalInt.empty(),
                joins ? Optional.of(topology) : Optional.empty(),
                joins
                        ? Optional.of(new StreamsClient(process, 0, Optional.of(process + ":80"), List.of()))
                        : Optional.empty(),
                Optional.of(joins ? TaskLists.NONE : tasks),
                -1,
                restored,
                restored.map(offsets -> offsets.stream()
                        .map(one -> new TaskOffset(one.subtopology(), one.partition(), 100_000))
                        .toList()),
                stops,
                new Client("client", "/127.0.0.1"));
    }

    StreamsHeartbeatResult join() {
        tasks = TaskLists.NONE;
        return take(coordinator.ask(request(ConsumerHeartbeat.JOIN)));
    }

    StreamsHeartbeatResult beat() {
        return take(coordinator.ask(request(epoch)));
    }

    private StreamsHeartbeatResult take(StreamsHeartbeatResult response) {
        epoch = response.epoch();
        response.tasks().ifPresent(assigned -> tasks = assigned);
        return response;
    }

    void leave(int how) {
        coordinator.ask(request(how));
        tasks = TaskLists.NONE;
    }

    Fault rejected(int at) {
        return coordinator.rejection(request(at));
    }

    /** Partition numbers of its active tasks of the first subtopology. */
    List<Integer> active() {
        return numbers(tasks.active());
    }

    List<Integer> standby() {
        return numbers(tasks.standby());
    }

    List<Integer> warmup() {
        return numbers(tasks.warmup());
    }

    private static List<Integer> numbers(List<TaskIds> ids) {
        return ids.stream().flatMap(one -> one.partitions().stream()).toList();
    }
}
