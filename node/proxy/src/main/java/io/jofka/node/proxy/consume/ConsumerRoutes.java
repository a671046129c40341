package io.jofka.node.proxy.consume;

import io.helidon.webserver.ServerConnectionException;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.rest.member.MemberId;
import io.jofka.node.groups.rest.member.ResidentMember;
import io.jofka.node.groups.rest.member.ResidentMembers;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.proxy.exchange.NodeUrl;
import io.jofka.node.proxy.exchange.ProxyCall;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.proxy.exchange.ProxyRoutes;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.ReadOptions;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.HeadRequest;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.PartitionNames;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.TrustedProxies;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.server.Platform;
import io.jofka.node.shard.PartitionSet;
import java.io.EOFException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Consumer;

/** The operations below {@code /consumers}. Thread-safe. */
public record ConsumerRoutes(Platform platform, ResidentMembers members, ConsumerInstances instances, NodeUrl url) {
    private static final int DEFAULT_MAX_BYTES = 4 << 20;

    public void addTo(ProxyRoutes routes) {
        routes.add("createConsumer", this::create);
        routes.add("deleteConsumer", this::delete);
        routes.add("subscribeConsumer", this::subscribe);
        routes.add("unsubscribeConsumer", call -> change(call, ResidentMember::unsubscribe));
        routes.add("getConsumerSubscription", this::subscription);
        routes.add("assignConsumer", this::assign);
        routes.add("getConsumerAssignment", this::assignment);
        routes.addLongPoll("readConsumerRecords", this::read);
        routes.add("commitConsumerOffsets", this::commit);
        routes.add("getConsumerOffsets", this::committed);
        routes.add("seekConsumer", this::seek);
        routes.add("seekConsumerToBeginning", call -> seek(call, new OffsetSpec.Earliest()));
        routes.add("seekConsumerToEnd", call -> seek(call, new OffsetSpec.FromEnd(0)));
    }

    private static ConsumerInstance.Key key(ProxyCall call) {
        return new ConsumerInstance.Key(
                call.address().get("group"), call.address().get("instance"));
    }

    private void change(ProxyCall call, Consumer<ResidentMember> change) {
        instances.use(key(call), instance -> change.accept(instance.member));
        call.sendNoContent();
    }

    private void create(ProxyCall call) {
        ConsumerConfig.Checked config = call.optionalBody(ConsumerConfig.class)
                .orElse(ConsumerConfig.DEFAULTS)
                .check();
        String group = call.address().get("group");
        String name = config.name().orElseGet(() -> "consumer-" + UUID.randomUUID());
        // instances of one name on two nodes are two members; after a restart, an instance takes over its predecessor's
        // partitions
        ResidentMember member = members.create(
                new MemberId(group, name + "@" + platform.nodeId()),
                config.reset(),
                config.commitsAutomatically(),
                TrustedProxies.clientAddress(call.request()));
        instances.add(new ConsumerInstance(
                new ConsumerInstance.Key(group, name), ConsumerInstances.currentOwner(), config, member));
        String base =
                url.of(call.request()) + "/consumers/" + NodeUrl.segment(group) + "/instances/" + NodeUrl.segment(name);
        call.out()
                .ascii("{\"instance_id\":")
                .string(name)
                .ascii(",\"base_uri\":")
                .string(base)
                .raw('}');
        call.send();
    }

    private void delete(ProxyCall call) {
        instances.use(key(call), instance -> {
            try {
                instance.member.unsubscribe();
            } finally {
                instances.remove(instance);
            }
        });
        call.sendNoContent();
    }

    private void subscribe(ProxyCall call) {
        ConsumerBodies.Topics body = call.body(ConsumerBodies.Topics.class);
        boolean hasTopics = body.topics() != null && !body.topics().isEmpty();
        if (hasTopics && body.pattern() != null) {
            throw ProxyError.ILLEGAL_STATE.of("Subscribe to either 'topics' or a 'topic_pattern', not both.");
        }
        if (!hasTopics && body.pattern() == null) {
            throw BodyFields.invalid("/topics", "Specify 'topics' or a 'topic_pattern'.");
        }
        instances.requireMemory();
        change(call, member -> member.subscribe(body.topics(), body.pattern()));
    }

    private void subscription(ProxyCall call) {
        instances.use(key(call), instance -> {
            List<String> topics = instance.member.topics();
            call.out().ascii("{\"topics\":");
            call.array(topics, topic -> call.out().string(topic)).raw('}');
        });
        call.send();
    }

    private void assign(ProxyCall call) {
        List<ConsumerBodies.Partition> wanted =
                call.body(ConsumerBodies.Partitions.class).partitions();
        instances.requireMemory();
        change(
                call,
                member -> member.assign(PartitionSet.of(wanted.stream()
                        .map(one -> find(one.topic(), one.partition(), AclOperation.READ))
                        .toList())));
    }

    /** Throws a problem if the caller lacks the right to the topic or, after that, if the partition does not exist. */
    private TopicPartition find(String name, int partition, AclOperation right) {
        CallerAccess.current().require(right, ResourceType.TOPIC, name);
        TopicImage topic = TopicLookup.find(platform.images(), name);
        return new TopicPartition(
                topic.id(), ProxyError.requirePartition(topic, partition).partition());
    }

    private void assignment(ProxyCall call) {
        instances.use(key(call), instance -> {
            List<ConsumerBodies.Partition> assigned = new ArrayList<>();
            PartitionNames.of(platform.images().current(), instance.member.assignment())
                    .forEach((topic, numbers) ->
                            numbers.forEach(number -> assigned.add(new ConsumerBodies.Partition(topic, number))));
            call.out().ascii("{\"partitions\":");
            call.array(
                            assigned,
                            one -> begin(call, one.topic(), one.partition()).raw('}'))
                    .raw('}');
        });
        call.send();
    }

    private static JsonOut begin(ProxyCall call, String topic, int partition) {
        return call.out()
                .ascii("{\"topic\":")
                .string(topic)
                .ascii(",\"partition\":")
                .number(partition);
    }

    private void read(ProxyCall call) {
        DataContext data = platform.data();
        ConsumerConfig.Checked config = instances.find(key(call)).config;
        ReadOptions options = new ReadOptions(
                data.limits().maxReadRecords(),
                Math.max(
                        1,
                        limit(
                                call,
                                "max_bytes",
                                DEFAULT_MAX_BYTES,
                                data.limits().maxReadBytes())),
                limit(call, "timeout", config.timeoutMs(), config.timeoutMs()),
                Isolation.READ_COMMITTED,
                "");
        data.admission()
                .reads(options.waitMs())
                .admit(() -> instances.use(key(call), instance -> {
                    call.respondIn(instance.config.format());
                    try (RecordPage page = new RecordPage(data, instance.config.format(), call.out())) {
                        if (HeadRequest.is(call.request())) {
                            // its records would never reach the client
                            send(call, page);
                        } else {
                            instance.member.read(options, page, () -> send(call, page));
                        }
                    }
                }));
    }

    /** A parameter that is cut to its maximum. -1 is the same as none. */
    private static int limit(ProxyCall call, String name, int absent, int max) {
        long given = call.parameters().integer(name, -1L, Long.MAX_VALUE, -1L);
        return (int) Math.min(max, given < 0 ? absent : given);
    }

    private static void send(ProxyCall call, RecordPage page) {
        // a small write to a closed connection would succeed
        if (ConnectionGuard.hasClientLeft(call.request())) {
            throw new ServerConnectionException("The client has closed the connection", new EOFException());
        }
        page.end();
        call.send();
    }

    private void commit(ProxyCall call) {
        Optional<List<ConsumerBodies.Offset>> given = call.optionalBody(ConsumerBodies.Offsets.class)
                .filter(body -> body.offsets() != null)
                .map(ConsumerBodies.Offsets::checked);
        instances.use(key(call), instance -> {
            if (given.isEmpty()) {
                instance.member.commitPositions();
            } else if (!given.get().isEmpty()) {
                // clients name the last record that they have processed, and groups store the next one
                instance.member.commit(given.get().stream()
                        .map(one -> new NewOffset(
                                find(one.topic(), one.partition(), AclOperation.READ),
                                one.offset() + 1,
                                OptionalInt.empty(),
                                Objects.requireNonNullElse(one.metadata(), "")))
                        .toList());
            }
        });
        call.out().ascii("[]");
        call.send();
    }

    private void committed(ProxyCall call) {
        List<ConsumerBodies.Partition> wanted =
                call.body(ConsumerBodies.Partitions.class).partitions();
        instances.use(key(call), instance -> {
            Map<TopicPartition, String> topics = new LinkedHashMap<>();
            wanted.forEach(one -> topics.put(find(one.topic(), one.partition(), AclOperation.DESCRIBE), one.topic()));
            List<NewOffset> offsets = instance.member.committed(List.copyOf(topics.keySet()));
            call.out().ascii("{\"offsets\":");
            call.array(offsets, one -> {
                JsonOut out = begin(
                        call,
                        Objects.requireNonNull(topics.get(one.partition())),
                        one.partition().partition());
                out.ascii(",\"offset\":")
                        .number(one.offset())
                        .ascii(",\"metadata\":")
                        .string(one.metadata())
                        .raw('}');
            });
        });
        call.out().raw('}');
        call.send();
    }

    private void seek(ProxyCall call) {
        ConsumerBodies.Positions body = call.body(ConsumerBodies.Positions.class);
        List<ConsumerBodies.Offset> given = new ConsumerBodies.Offsets(body.offsets()).checked();
        List<ConsumerBodies.Timestamp> times = Objects.requireNonNullElse(body.timestamps(), List.of());
        change(call, member -> {
            Map<TopicPartition, OffsetSpec> targets = new LinkedHashMap<>();
            times.forEach(one ->
                    targets.put(assigned(member, one.topic(), one.partition()), new OffsetSpec.AtTime(one.epochMs())));
            given.forEach(one ->
                    targets.put(assigned(member, one.topic(), one.partition()), new OffsetSpec.At(one.offset())));
            member.seek(targets);
        });
    }

    /** No partitions means all that are assigned. */
    private void seek(ProxyCall call, OffsetSpec target) {
        List<ConsumerBodies.Partition> given =
                call.body(ConsumerBodies.Partitions.class).partitions();
        change(call, member -> {
            Map<TopicPartition, OffsetSpec> targets = new LinkedHashMap<>();
            given.forEach(one -> targets.put(assigned(member, one.topic(), one.partition()), target));
            if (given.isEmpty()) {
                member.owned().forEach(partition -> targets.put(partition, target));
            }
            member.seek(targets);
        });
    }

    private TopicPartition assigned(ResidentMember member, String topic, int partition) {
        return platform.images()
                .current()
                .topic(topic)
                .filter(image -> image.partition(partition).isPresent())
                .map(image -> new TopicPartition(image.id(), partition))
                .filter(member.owned()::contains)
                .orElseThrow(() -> ProxyError.ILLEGAL_STATE.of("The consumer is not assigned partition " + partition
                        + " of topic '" + Parameters.abbreviate(topic) + "'."));
    }
}
