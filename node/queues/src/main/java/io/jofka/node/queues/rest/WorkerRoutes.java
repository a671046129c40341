package io.jofka.node.queues.rest;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.records.read.ReadOptionFields;
import io.jofka.node.records.read.RecordFormat;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.DataAddress;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.transport.ConnectionGuard;
import io.jofka.node.server.Platform;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives and acknowledges records. Each method answers the request or throws a problem. Thread-safe. */
public final class WorkerRoutes {
    private static final int MAX_BODY_BYTES = 2 << 20;
    private static final int MAX_RECORDS = 1_000;
    private static final int MAX_WAIT_MS = 60_000;
    private static final List<String> JSON = List.of(MediaTypes.JSON);
    private static final Problem LOCK_LOST =
            Problem.of(Fault.LOCK_LOST, "The lock has ended, and the record no longer belongs to this receipt.");

    private record ReceiveBody(
            @Nullable List<AckInput> acks,
            @Nullable Integer maxRecords,
            @Nullable Integer waitMs,
            @Nullable Integer lockMs,
            @Nullable String format,
            @Nullable String keyFormat,
            @Nullable String valueFormat,
            @Nullable String longs,
            @Nullable String readerVersion) {}

    private record AcknowledgeBody(List<AckInput> acks) {}

    private final Platform platform;
    private final DataContext context;
    private final QueueCoordination queues;
    private final Deliveries deliveries;

    public WorkerRoutes(Platform platform, QueueCoordination queues) {
        this.platform = platform;
        this.context = platform.data();
        this.queues = queues;
        this.deliveries = new Deliveries(platform, queues);
    }

    public void receive(ServerRequest request, ServerResponse response, DataAddress address) {
        ReceiveBody body = body(request, ReceiveBody.class);
        RecordFormat format = new ReadOptionFields(
                        null,
                        null,
                        null,
                        null,
                        body.format,
                        body.keyFormat,
                        body.valueFormat,
                        body.longs,
                        body.readerVersion,
                        null)
                .recordFormat();
        Exchange.Builder wanted = Exchange.newBuilder()
                .setMaxRecords(BodyFields.integer("maxRecords", body.maxRecords, 1, MAX_RECORDS, 1))
                .setWaitMs(BodyFields.integer("waitMs", body.waitMs, 0, MAX_WAIT_MS, 0))
                .setLockMs(BodyFields.integer("lockMs", body.lockMs, AckInput.MIN_LOCK_MS, AckInput.MAX_LOCK_MS, 0));
        QueueRef queue = QueueAccess.readable(queues.catalog(), address.get("queue"));
        wanted.addAllAcks(AckInput.parse(body.acks, queue, partition -> retentionMs(queue, partition)));
        List<AckResult> results = new ArrayList<>();
        if (wanted.getAcksCount() > 0 && CallerAccess.current().delayNanos(QuotaKey.CONSUMER_BYTE_RATE) > 0) {
            // their locks could expire while the caller waits for its quota
            context.admission().requests().admit(() -> results.addAll(apply(queue, wanted.getAcksList())));
            wanted.clearAcks();
            if (rejectIfLost(request, response, results)) {
                return;
            }
        }
        wanted.setMaxBytes(QueueAccess.paceRead());
        context.admission().reads(wanted.getWaitMs()).admit(() -> {
            try (RecordArray records = new RecordArray(context, format, wanted.getMaxBytes())) {
                Response receiver = new Response(request, queue, records);
                results.addAll(deliveries.receive(queue, wanted.build(), receiver));
                if (!receiver.isPermitted) {
                    throw CallerAccess.current().ended();
                }
                if (!rejectIfLost(request, response, results)) {
                    writeResults(request, records.end(context).raw(','), results);
                    records.send(context, response);
                }
            }
        });
    }

    private final class Response implements Deliveries.Receiver {
        private final ServerRequest request;
        private final QueueRef queue;
        private final RecordArray records;
        private boolean isPermitted = true;
        private long lockedUntilMs;
        private String lockedUntil = "";

        Response(ServerRequest request, QueueRef queue, RecordArray records) {
            this.request = request;
            this.queue = queue;
            this.records = records;
        }

        @Override
        public boolean take(Deliveries.Delivery delivery) {
            if (!records.begin(
                    delivery.topic(), delivery.partition().partition(), delivery.record(), delivery.sizeBytes())) {
                return false;
            } else if (delivery.range().getTimeMs() != lockedUntilMs) {
                lockedUntilMs = delivery.range().getTimeMs();
                lockedUntil = Instant.ofEpochMilli(lockedUntilMs).toString();
            }
            Receipt receipt = new Receipt(
                    queue.definition().getId(),
                    delivery.partition(),
                    delivery.record().offset(),
                    delivery.lockId());
            records.out.ascii(",\"receipt\":\"").ascii(receipt.text());
            records.out.ascii("\",\"deliveryCount\":").number(delivery.range().getDeliveries());
            if (mayCrashWorker(delivery.range())) {
                records.out.ascii(",\"runAlone\":true");
            }
            records.out.ascii(",\"lockedUntil\":\"").ascii(lockedUntil).ascii("\"}");
            return true;
        }

        /** Whether this is the last attempt after one whose worker has not responded. */
        private boolean mayCrashWorker(Range range) {
            return Ids.hasLockExpired(range)
                    && range.getDeliveries()
                            >= queues.catalog().settings(queue.name()).maxDeliveries();
        }

        @Override
        public boolean isWaiting(boolean waitedLong) {
            CallerAccess caller = CallerAccess.current();
            isPermitted = caller.isValid()
                    && queue.topics().stream()
                            .allMatch(topic -> caller.permits(AclOperation.READ, ResourceType.TOPIC, topic));
            return isPermitted && !(waitedLong && ConnectionGuard.hasClientLeft(request));
        }
    }

    public void acknowledge(ServerRequest request, ServerResponse response, DataAddress address) {
        AcknowledgeBody body = body(request, AcknowledgeBody.class);
        QueueRef queue = QueueAccess.readable(queues.catalog(), address.get("queue"));
        List<Ack> acks = AckInput.parse(body.acks, queue, partition -> retentionMs(queue, partition));
        context.admission().requests().admit(() -> {
            List<AckResult> results = apply(queue, acks);
            if (!rejectIfLost(request, response, results)) {
                context.responses().json(response, writeResults(request, new JsonOut(64).raw('{'), results));
            }
        });
    }

    private List<AckResult> apply(QueueRef queue, List<Ack> acks) {
        return queues.ask(queue.request().setExchange(Exchange.newBuilder().addAllAcks(acks)))
                .getResultsList();
    }

    private long retentionMs(QueueRef queue, TopicPartition partition) {
        ClusterImage image = platform.images().current();
        return image.topic(partition.topicId())
                .filter(_ -> !queues.catalog().holdsRecords(queue))
                .map(topic -> TopicTargets.retentionMs(platform.metadata().configs(), image, topic.configs()))
                .orElse(Long.MAX_VALUE);
    }

    private <T extends Record> T body(ServerRequest request, Class<T> type) {
        Parameters.of(request);
        MediaTypes.ofResponse(request.headers(), JSON);
        MediaTypes.ofBody(request.headers(), JSON);
        return RequestBody.json(request, MAX_BODY_BYTES, context.admission().bodies(), type);
    }

    /** Responds with a problem, and returns true, unless all acknowledgements were applied. */
    private boolean rejectIfLost(ServerRequest request, ServerResponse response, List<AckResult> results) {
        long lost =
                results.stream().filter(result -> result != AckResult.APPLIED).count();
        if (lost > 0) {
            Problem problem = LOCK_LOST.detail("The lock has ended for " + lost + " of " + results.size()
                    + " acknowledgements; the results say which. Any others were applied.");
            context.responses()
                    .reject(request, response, problem, writeResults(request, new JsonOut(64).raw('{'), results));
        }
        return lost > 0;
    }

    /** Completes an object with the member {@code results}. */
    private JsonOut writeResults(ServerRequest request, JsonOut out, List<AckResult> results) {
        out.ascii("\"results\":[");
        for (int i = 0; i < results.size(); i++) {
            out.ascii(i == 0 ? "{" : ",{");
            if (results.get(i) != AckResult.APPLIED) {
                context.responses().writeItemProblem(request, out.ascii("\"problem\":"), LOCK_LOST);
            }
            out.raw('}');
        }
        return out.ascii("]}");
    }
}
