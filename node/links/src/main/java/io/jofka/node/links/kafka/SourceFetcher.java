package io.jofka.node.links.kafka;

import io.jofka.node.common.Clock;
import io.jofka.node.links.proto.LinkRow;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.clients.FetchSessionHandler;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchRequest.PartitionData;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.LogContext;

/**
 * Fetches whole batches from the source, up to its high watermarks, with aborted records and markers. Kafka's consumer would hide both.
 * Each broker of the source has at most one request in flight. Not thread-safe.
 */
public final class SourceFetcher implements AutoCloseable {
    private static final int WAIT_MS = 500;
    private static final int SHORT_WAIT_MS = 20;
    private static final int POLL_MS = 100;
    private static final int MIN_BYTES = 1 << 20;
    private static final int RETRY_BACKOFF_MS = 250;
    private static final int GIVE_UP_MS = 30_000;

    /** @param topicId zero if the source has no topic ids */
    private record Leader(Node node, Optional<Integer> epoch, Uuid topicId) {}

    /** A partition as it was asked for. */
    private record Asked(SourceRequest request, long offset, Leader leader) {}

    private record InFlight(Node node, Map<SourcePartition, Asked> partitions, long askedMs, boolean isFetch) {}

    private final NetworkClient client;
    private final String clusterId;
    private final Clock clock;
    private final Map<String, InFlight> inFlight = new HashMap<>();
    private final Map<String, FetchSessionHandler> sessions = new HashMap<>();
    private final Map<SourcePartition, Leader> leaders = new HashMap<>();

    /** The first is the bootstrap server. Their ids are negative, so that they have connections of their own. */
    private final List<Node> servers = new ArrayList<>();

    private int round;
    private int nextServer;
    private boolean isAsking;
    private long lookedUpMs;

    /** Since when the source has not answered; 0 if it has. */
    private long waitingSinceMs;

    /**
     * @param maxResponseBytes the connection ends if a single batch is larger
     * @throws SourceException if no server answers
     */
    public SourceFetcher(Path directory, LinkRow link, int maxResponseBytes, Clock clock) {
        SourceSettings settings = SourceSettings.load(directory, link.getName());
        this.client = SourceSettings.create(
                () -> SourceSettings.networkClient(new AdminClientConfig(settings.values()), maxResponseBytes));
        this.clusterId = link.getSourceClusterId();
        this.clock = clock;
        Node bootstrap = settings.bootstrap();
        servers.add(new Node(-1, bootstrap.host(), bootstrap.port()));
    }

    /** Must be called when the set of partitions changes, since a topic that is no longer copied may return with another id. */
    public void retain(Set<SourcePartition> copied) {
        leaders.keySet().retainAll(copied);
    }

    /**
     * Sends requests to the brokers that have none, waits briefly, and passes on the responses that have arrived.
     *
     * @param maxBytes of all responses together
     * @param expectsMore whether further partitions will be ready soon, and must not wait for a long poll
     */
    public void poll(List<? extends SourceRequest> requests, int maxBytes, boolean expectsMore) {
        long now = Time.SYSTEM.milliseconds();
        findLeaders(requests, now);
        Map<Node, List<Asked>> byNode = new HashMap<>();
        for (SourceRequest request : requests) {
            Leader leader = leaders.get(request.source());
            if (leader != null) {
                byNode.computeIfAbsent(leader.node(), _ -> new ArrayList<>())
                        .add(new Asked(request, request.offset(), leader));
            }
        }
        round++;
        byNode.forEach((node, asked) -> {
            if (!inFlight.containsKey(node.idString()) && isReady(node, asked, now)) {
                send(node, asked, Math.max(1, maxBytes / byNode.size()), expectsMore ? SHORT_WAIT_MS : WAIT_MS);
            }
        });
        for (ClientResponse response : client.poll(expectsMore ? SHORT_WAIT_MS : POLL_MS, now)) {
            InFlight sent = inFlight.remove(response.destination());
            if (response.versionMismatch() != null) {
                throw SourceException.of("Fetching from a source before Kafka 2.1", response.versionMismatch());
            } else if (sent == null) {
                onMetadata(response, requests);
            } else {
                onResponse(response, sent);
            }
        }
    }

    private void requireLogin(Node node) {
        if (client.authenticationException(node) != null) {
            throw SourceException.of("The login at the source", client.authenticationException(node));
        }
    }

    private boolean isReady(Node node, List<Asked> asked, long nowMs) {
        requireLogin(node);
        if (client.connectionFailed(node)) {
            disconnected(node, asked);
        }
        return client.ready(node, nowMs);
    }

    private void disconnected(Node node, Collection<Asked> asked) {
        sessions.remove(node.idString());
        String reason = "the source's broker at " + Utils.formatAddress(node.host(), node.port()) + " does not answer";
        asked.forEach(one -> forget(one.request(), reason));
    }

    private void send(Node node, List<Asked> all, int maxBytes, int waitMs) {
        List<Asked> starts = all.stream().filter(one -> one.offset() < 0).toList();
        // without a session, the broker fills the response in the order of the request
        Collections.rotate(all, round);
        Map<SourcePartition, Asked> asked = new LinkedHashMap<>();
        (starts.isEmpty() ? all : starts).forEach(one -> asked.put(one.request().source(), one));
        AbstractRequest.Builder<?> request = starts.isEmpty() ? fetch(node, all, maxBytes, waitMs) : listStarts(starts);
        long now = Time.SYSTEM.milliseconds();
        inFlight.put(node.idString(), new InFlight(node, asked, clock.wallMs(), starts.isEmpty()));
        client.send(client.newClientRequest(node.idString(), request, now, true), now);
    }

    private FetchRequest.Builder fetch(Node node, List<Asked> asked, int maxBytes, int waitMs) {
        var handler =
                sessions.computeIfAbsent(node.idString(), _ -> new FetchSessionHandler(new LogContext(), node.id()));
        FetchSessionHandler.Builder session = handler.newBuilder();
        int partitionBytes = Math.min(maxBytes, Math.max(MIN_BYTES, maxBytes / asked.size()));
        for (Asked one : asked) {
            Leader leader = one.leader();
            long noStart = FetchRequest.INVALID_LOG_START_OFFSET;
            var from = new PartitionData(leader.topicId(), one.offset(), noStart, partitionBytes, leader.epoch());
            session.add(one.request().source().toKafka(), from);
        }
        FetchSessionHandler.FetchRequestData data = session.build();
        short version = data.canUseTopicIds() ? ApiKeys.FETCH.latestVersion() : (short) 12;
        return FetchRequest.Builder.forConsumer(version, waitMs, 1, data.toSend())
                .setMaxBytes(maxBytes)
                .metadata(data.metadata())
                .removed(data.toForget())
                .replaced(data.toReplace());
    }

    private static ListOffsetsRequest.Builder listStarts(List<Asked> asked) {
        Map<TopicPartition, ListOffsetsPartition> partitions = new HashMap<>();
        for (Asked one : asked) {
            SourcePartition source = one.request().source();
            var start = new ListOffsetsPartition().setPartitionIndex(source.number());
            start.setCurrentLeaderEpoch(one.leader().epoch().orElse(-1));
            partitions.put(source.toKafka(), start.setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP));
        }
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(partitions));
    }

    private void onResponse(ClientResponse response, InFlight sent) {
        FetchSessionHandler session = sessions.get(response.destination());
        short version = response.requestHeader().apiVersion();
        Collection<Asked> asked = sent.partitions().values();
        if (response.responseBody() instanceof ListOffsetsResponse starts) {
            for (var topic : starts.topics()) {
                for (var found : topic.partitions()) {
                    current(sent, new SourcePartition(topic.name(), found.partitionIndex()), found.errorCode())
                            .ifPresent(request -> request.startFound(found.offset()));
                }
            }
        } else if (!(response.responseBody() instanceof FetchResponse fetched) || session == null) {
            disconnected(sent.node(), asked);
        } else if (session.handleResponse(fetched, version)) {
            fetched.responseData(session.sessionTopicNames(), version).forEach((partition, data) -> {
                var batches = data.records() instanceof MemoryRecords all ? all.buffer() : ByteBuffer.allocate(0);
                current(sent, SourcePartition.of(partition), data.errorCode())
                        .ifPresent(one ->
                                one.fetched(batches, data.highWatermark(), data.logStartOffset(), sent.askedMs()));
            });
        } else if (fetched.error() != Errors.NONE) {
            asked.forEach(one -> forget(one.request(), "the source responds with " + fetched.error()));
        }
    }

    /** The request, unless it is outdated or the source has answered it with an error. */
    private Optional<SourceRequest> current(InFlight sent, SourcePartition partition, short errorCode) {
        Asked asked = sent.partitions().get(partition);
        if (asked == null
                || asked.request().offset() != asked.offset()
                || !asked.leader().equals(leaders.get(partition))) {
            return Optional.empty();
        }
        Errors error = Errors.forCode(errorCode);
        if (error == Errors.OFFSET_OUT_OF_RANGE && sent.isFetch()) {
            asked.request().outOfRange();
        } else if (error != Errors.NONE) {
            forget(asked.request(), "the source responds with " + error);
        }
        return Optional.of(asked.request()).filter(_ -> error == Errors.NONE);
    }

    /** A partition has a leader again only after a new look at the metadata, which also checks the cluster's id. */
    private void forget(SourceRequest request, String reason) {
        leaders.remove(request.source());
        request.interrupted(reason);
    }

    /** Sends a request for the metadata if one of the partitions has no leader. */
    private void findLeaders(List<? extends SourceRequest> requests, long nowMs) {
        if (isAsking || nowMs - lookedUpMs < RETRY_BACKOFF_MS) {
            return;
        }
        List<String> topics = requests.stream()
                .map(SourceRequest::source)
                .filter(partition -> !leaders.containsKey(partition))
                .map(SourcePartition::topic)
                .distinct()
                .toList();
        waitingSinceMs = topics.isEmpty() ? 0 : waitingSinceMs == 0 ? nowMs : waitingSinceMs;
        if (topics.isEmpty()) {
            return;
        } else if (nowMs - waitingSinceMs > GIVE_UP_MS) {
            throw new SourceException("No broker of the source answers.");
        }
        Node server = servers.get(nextServer % servers.size());
        requireLogin(server);
        if (client.connectionFailed(server)) {
            nextServer++;
            lookedUpMs = nowMs;
        }
        if (client.ready(server, nowMs)) {
            var request = new MetadataRequest.Builder(topics, false);
            client.send(client.newClientRequest(server.idString(), request, nowMs, true), nowMs);
            isAsking = true;
            lookedUpMs = nowMs;
        }
    }

    /** Gives a leader to the partitions that have none. */
    private void onMetadata(ClientResponse response, List<? extends SourceRequest> requests) {
        isAsking = false;
        if (!(response.responseBody() instanceof MetadataResponse metadata)) {
            return;
        }
        if (!clusterId.equals(metadata.clusterId())) {
            throw SourceException.otherCluster(clusterId, metadata.clusterId());
        }
        waitingSinceMs = 0;
        servers.subList(1, servers.size()).clear();
        metadata.brokers().forEach(broker -> servers.add(new Node(-2 - broker.id(), broker.host(), broker.port())));
        Map<String, MetadataResponse.TopicMetadata> topics = new HashMap<>();
        Map<SourcePartition, MetadataResponse.PartitionMetadata> partitions = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : metadata.topicMetadata()) {
            topics.put(topic.topic(), topic);
            topic.partitionMetadata().forEach(one -> partitions.put(SourcePartition.of(one.topicPartition), one));
        }
        for (SourceRequest request : requests) {
            MetadataResponse.TopicMetadata topic = topics.get(request.source().topic());
            if (topic == null || leaders.containsKey(request.source())) {
                continue;
            }
            var partition = Optional.ofNullable(partitions.get(request.source()));
            Optional<Node> node = partition.flatMap(one -> one.leaderId).map(metadata.brokersById()::get);
            String topicId = request.sourceTopicId();
            if (topic.error() != Errors.NONE) {
                request.interrupted("the source responds with " + topic.error());
            } else if (!topicId.isEmpty() && !topicId.equals(SourceTopic.idOf(topic.topicId()))) {
                request.interrupted("the source has created the topic again");
            } else if (node.isEmpty()) {
                request.interrupted("it has no leader at the source");
            } else {
                var epoch = partition.orElseThrow().leaderEpoch.filter(_ -> metadata.hasReliableLeaderEpochs());
                leaders.put(request.source(), new Leader(node.get(), epoch, topic.topicId()));
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
