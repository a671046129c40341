package io.jofka.node.counters;

import com.google.protobuf.ByteString;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ShardClient;
import io.jofka.node.coordinator.ShardRouter;
import io.jofka.node.coordinator.ShardedTopic;
import io.jofka.node.counters.CounterMachine.Count;
import io.jofka.node.counters.CounterMachine.Increment;
import io.jofka.node.kafka.ApiRights;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.DataAddress;
import io.jofka.node.server.FeatureContext;
import io.jofka.node.server.FeatureType;
import io.jofka.node.server.NodeFeature;
import io.jofka.node.server.Platform;
import io.jofka.node.settings.Setting;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.protocol.ApiKeys;

/** Named counters. Their values are in a sharded topic, and their steps in a table of the metadata. */
public final class Counters implements NodeFeature {
    public static final FeatureType TYPE = new FeatureType(
            List.of(Setting.number("jofka.counters.max", 1_000, 1, Long.MAX_VALUE, "Largest value of a counter.")),
            List.of(StepResource.class, CountersCheck.class),
            Counters::new);

    static final String STEPS = "counter-steps";
    static final int TIMEOUT_MS = 20_000;

    private final Platform platform;
    private final ShardedTopic<Increment, Count> shards;
    private final ShardRouter<Increment> router;
    private volatile boolean isStarted;

    private Counters(FeatureContext node) {
        this.platform = node.platform();
        CounterKind kind = new CounterKind(node.settings().number("jofka.counters.max"));
        this.shards = node.shardedTopic(kind, 4);
        this.router = shards.router(
                new ShardClient<>(platform.nodeId(), platform.net(), kind, shards.localCoordinators()::ask));
        node.extensions().routes().add("incrementCounter", this::increment);
        node.extensions().provide(Counters.class, this);
        node.extensions()
                .kafkaApis(List.of(new ServedApi<DescribeDelegationTokenRequestData>(
                        ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                        ApiRights.needs(ResourceType.CLUSTER, AclOperation.DESCRIBE),
                        DescribeDelegationTokenRequestData::new,
                        (_, _) -> describe(),
                        "an API that is otherwise unused: lists the counters that have a step")));
        node.broker().addAppendCheck(this::rejection);
    }

    private FeatureTable steps() {
        return platform.images().current().table(STEPS);
    }

    private void increment(ServerRequest request, ServerResponse response, DataAddress address) {
        String name = address.get("counter");
        long step = Long.parseLong(
                steps().rows().getOrDefault(name, ByteString.copyFromUtf8("1")).toStringUtf8());
        switch (router.ask(new Increment(name, step), TIMEOUT_MS).join()) {
            case Outcome.Ok<?> ok -> response.send(String.valueOf(ok.value()));
            case Outcome.Rejected<?> rejected -> throw new ProblemException(rejected.fault(), rejected.detail());
        }
    }

    private HandlerReply describe() {
        return new HandlerReply.Now(new DescribeDelegationTokenResponseData()
                .setTokens(steps().rows().keySet().stream()
                        .map(name -> new DescribedDelegationToken().setTokenId(name))
                        .toList()));
    }

    private Optional<ProduceOutcome.Rejected> rejection(TopicPartition partition, ByteBuffer batches) {
        return platform.images()
                .current()
                .topic(partition.topicId())
                .filter(topic -> steps().rows().containsKey(topic.name()))
                .map(_ -> new ProduceOutcome.Rejected(
                        Fault.POLICY_VIOLATION, "The name of the topic belongs to a counter."));
    }

    @Override
    public void start() {
        router.start();
        isStarted = true;
    }

    boolean isStarted() {
        return isStarted;
    }

    @Override
    public void close() {
        shards.close();
    }
}
