package io.jofka.node.groups.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupResponse.ConsumerHeartbeatResult;
import io.jofka.node.shard.PartitionSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A well-behaved member of the consumer protocol: it takes what it is given and lets go what it is not. */
final class Consumer {
    private final Coordinator coordinator;
    private final String group;
    final String id;
    private final Optional<String> instance;
    private final List<String> topics;
    int epoch;
    PartitionSet owned = PartitionSet.NONE;
    Client client = new Client("client", "/127.0.0.1");

    Consumer(Coordinator coordinator, String group, String id, Optional<String> instance, String... topics) {
        this.coordinator = coordinator;
        this.group = group;
        this.id = id;
        this.instance = instance;
        this.topics = List.of(topics);
    }

    ConsumerHeartbeat request(int epoch, int waitMs) {
        return new ConsumerHeartbeat(
                group,
                id,
                epoch,
                instance,
                Optional.empty(),
                OptionalInt.of(5_000),
                OptionalInt.empty(),
                Optional.of(topics),
                Optional.empty(),
                Optional.empty(),
                Optional.of(owned),
                waitMs,
                client);
    }

    /** A heartbeat that says nothing but that the member lives. */
    ConsumerHeartbeat brief() {
        return new ConsumerHeartbeat(
                group,
                id,
                epoch,
                instance,
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                client);
    }

    Consumer join() {
        owned = PartitionSet.NONE;
        take(coordinator.ask(request(ConsumerHeartbeat.JOIN, 0)));
        return this;
    }

    Consumer beat() {
        take(coordinator.ask(request(epoch, 0)));
        return this;
    }

    void take(ConsumerHeartbeatResult response) {
        epoch = response.epoch();
        response.assignment().ifPresent(assignment -> owned = assignment);
    }

    void leave(int how) {
        take(coordinator.ask(request(how, 0)));
        owned = PartitionSet.NONE;
    }

    Fault rejected() {
        return coordinator.rejection(request(epoch, 0));
    }

    Fault rejectedToJoin() {
        return coordinator.rejection(request(ConsumerHeartbeat.JOIN, 0));
    }
}
