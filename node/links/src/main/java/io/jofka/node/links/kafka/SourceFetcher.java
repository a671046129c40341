package io.jofka.node.links.kafka;

import io.jofka.node.common.Clock;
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
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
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

    /** A partition as it was asked for. */
    private record Asked(SourceRequest request, long offset, SourceLeaders.Leader leader) {}

    private record InFlight(Node node, Map<SourcePartition, Asked> partitions, long askedMs, boolean isFetch) {}

    private final NetworkClient client;
    private final SourceLeaders leaders;
    private final Clock clock;
    private final Map<String, InFlight> inFlight = new HashMap<>();
    private final Map<String, FetchSessionHandler> sessions = new HashMap<>();
    private int round;

    /**
     * @param clusterId that the source must have
     * @param maxResponseBytes the connection ends if a single batch is larger
     * @throws SourceException if no server answers
     */
    public SourceFetcher(Path directory, String link, String clusterId, int maxResponseBytes, Clock clock) {
        SourceSettings settings = SourceSettings.load(directory, link);
        this.client = SourceSettings.create(
                () -> SourceSettings.networkClient(new AdminClientConfig(settings.values()), maxResponseBytes));
        this.leaders = new SourceLeaders(client, settings.bootstrap(), clusterId);
        this.clock = clock;
    }

    /** Must be called when the set of partitions changes. */
    public void retain(Set<SourcePartition> copied) {
        leaders.retain(copied);
    }

    /**
     * Sends requests to the brokers that have none, waits briefly, and passes on the responses that have arrived.
     *
     * @param maxBytes of all responses together
     * @param expectsMore whether further partitions will be ready soon, and must not wait for a long poll
     */
    public void poll(List<? extends SourceRequest> requests, int maxBytes, boolean expectsMore) {
        long now = Time.SYSTEM.milliseconds();
        leaders.refresh(requests, now);
        Map<Node, List<Asked>> byNode = new HashMap<>();
        for (SourceRequest request : requests) {
            leaders.of(request.source())
                    .ifPresent(leader -> byNode.computeIfAbsent(leader.node(), _ -> new ArrayList<>())
                            .add(new Asked(request, request.offset(), leader)));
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
                leaders.onResponse(response, requests);
            } else {
                onResponse(response, sent);
            }
        }
    }

    static void requireLogin(NetworkClient client, Node node) {
        if (client.authenticationException(node) != null) {
            throw SourceException.of("The login at the source", client.authenticationException(node));
        }
    }

    private boolean isReady(Node node, List<Asked> asked, long nowMs) {
        requireLogin(client, node);
        if (client.connectionFailed(node)) {
            disconnected(node, asked);
        }
        return client.ready(node, nowMs);
    }

    private void disconnected(Node node, Collection<Asked> asked) {
        sessions.remove(node.idString());
        String reason = "the source's broker at " + Utils.formatAddress(node.host(), node.port()) + " does not answer";
        asked.forEach(one -> leaders.forget(one.request(), reason));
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
        FetchSessionHandler.Builder session = sessions.computeIfAbsent(
                        node.idString(), _ -> new FetchSessionHandler(new LogContext(), node.id()))
                .newBuilder();
        int partitionBytes = Math.min(maxBytes, Math.max(MIN_BYTES, maxBytes / asked.size()));
        for (Asked one : asked) {
            session.add(
                    one.request().source().toKafka(),
                    new FetchRequest.PartitionData(
                            one.leader().topicId(),
                            one.offset(),
                            FetchRequest.INVALID_LOG_START_OFFSET,
                            partitionBytes,
                            one.leader().epoch()));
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
        Map<org.apache.kafka.common.TopicPartition, ListOffsetsRequestData.ListOffsetsPartition> partitions =
                new HashMap<>();
        for (Asked one : asked) {
            partitions.put(
                    one.request().source().toKafka(),
                    new ListOffsetsRequestData.ListOffsetsPartition()
                            .setPartitionIndex(one.request().source().number())
                            .setCurrentLeaderEpoch(one.leader().epoch().orElse(-1))
                            .setTimestamp(ListOffsetsRequest.EARLIEST_TIMESTAMP));
        }
        return ListOffsetsRequest.Builder.forConsumer(false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(partitions));
    }

    private void onResponse(ClientResponse response, InFlight sent) {
        FetchSessionHandler session = sessions.get(response.destination());
        if (response.responseBody() instanceof ListOffsetsResponse starts) {
            starts.topics()
                    .forEach(topic -> topic.partitions()
                            .forEach(found -> current(
                                            sent,
                                            new SourcePartition(topic.name(), found.partitionIndex()),
                                            found.errorCode())
                                    .ifPresent(request -> request.startFound(found.offset()))));
        } else if (!(response.responseBody() instanceof FetchResponse fetched) || session == null) {
            disconnected(sent.node(), sent.partitions().values());
        } else if (session.handleResponse(fetched, response.requestHeader().apiVersion())) {
            fetched.responseData(
                            session.sessionTopicNames(),
                            response.requestHeader().apiVersion())
                    .forEach((partition, data) -> current(sent, SourcePartition.of(partition), data.errorCode())
                            .ifPresent(request -> deliver(request, data, sent.askedMs())));
        } else if (fetched.error() != Errors.NONE) {
            sent.partitions()
                    .values()
                    .forEach(one -> leaders.forget(one.request(), "the source responds with " + fetched.error()));
        }
    }

    /** The request, unless it is outdated or the source has answered it with an error. */
    private Optional<SourceRequest> current(InFlight sent, SourcePartition partition, short errorCode) {
        Asked asked = sent.partitions().get(partition);
        if (asked == null
                || asked.request().offset() != asked.offset()
                || !leaders.of(partition).equals(Optional.of(asked.leader()))) {
            return Optional.empty();
        }
        Errors error = Errors.forCode(errorCode);
        if (error == Errors.OFFSET_OUT_OF_RANGE && sent.isFetch()) {
            asked.request().outOfRange();
        } else if (error != Errors.NONE) {
            leaders.forget(asked.request(), "the source responds with " + error);
        }
        return Optional.of(asked.request()).filter(_ -> error == Errors.NONE);
    }

    private static void deliver(SourceRequest request, FetchResponseData.PartitionData data, long askedMs) {
        ByteBuffer batches =
                data.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
        request.fetched(batches, data.highWatermark(), data.logStartOffset(), askedMs);
    }

    @Override
    public void close() {
        client.close();
    }
}
