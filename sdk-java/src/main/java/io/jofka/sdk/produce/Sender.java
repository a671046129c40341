package io.jofka.sdk.produce;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.NotSent;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.metrics.ClientMetrics;
import io.jofka.sdk.metrics.ClientMetrics.Meter;
import io.jofka.sdk.metrics.TaggedMeter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Sends batches to the leaders of their partitions, a limited number at a time. Thread-safe; blocks. */
final class Sender {
    private static final String TYPE = "application/vnd.jofka.record-batches";
    /** The node times out this much earlier than the client, so that its response arrives. */
    private static final long GRACE_MS = 500;

    private final Nodes nodes;
    private final TopicLeaders topics;
    private final ProducerIds producerIds;
    private final ProduceSettings settings;
    private final ClientMetrics metrics;
    private final BatchEncoder encoder;
    private final Semaphore permits;
    private final String parameters;

    Sender(Nodes nodes, TopicLeaders topics, ProduceSettings settings, ClientMetrics metrics, BatchEncoder encoder) {
        this.encoder = encoder;
        this.metrics = metrics;
        this.nodes = nodes;
        this.topics = topics;
        this.producerIds = new ProducerIds(nodes);
        this.settings = settings;
        this.permits = new Semaphore(settings.inFlight());
        this.parameters = "/batches?acks=" + settings.acks() + "&timeoutMs="
                + Math.clamp(settings.requestTimeout().toMillis() - GRACE_MS, 1, 60_000);
    }

    /** Waits until another request is allowed; the next batch grows meanwhile. */
    void acquirePermit() throws InterruptedException {
        permits.acquire();
    }

    void releasePermit() {
        permits.release();
    }

    /** Sends one request with this batch. */
    SendOutcome send(String topic, int partition, PendingBatch batch) {
        JofkaException rejection = batch.rejection();
        if (rejection != null) {
            return new SendOutcome.Failed(rejection);
        }
        int leader;
        HttpRequest request;
        try {
            SequenceNumbers.BatchSequenceId pin = batch.sequenceId();
            TransactionIdentity transaction = settings.transaction();
            if (transaction != null) {
                batch.joinTransaction();
            }
            long producerId = pin == null
                    ? -1
                    : transaction == null ? producerIds.id(pin.producerIndex()) : transaction.producerId();
            request = HttpRequest.of("POST", "/api/v1/topics/" + topic + "/partitions/" + partition + parameters)
                    .body(TYPE, batch.bytes(producerId))
                    .timeout(settings.requestTimeout());
            if (transaction != null) {
                request = request.header("Jofka-Transaction", transaction.cursor());
            }
            leader = topics.of(topic).of(partition);
        } catch (JofkaException e) {
            return notSent(e);
        } catch (RuntimeException | Error e) {
            return new SendOutcome.Failed(new DataException("Cannot send the record: " + e, e));
        }
        SendOutcome outcome = exchange(topic, partition, leader, request, batch.records());
        boolean isInvalid = outcome instanceof SendOutcome.Failed failed
                && failed.why() instanceof ProblemException problem
                && problem.is(Fault.INVALID_RECORD);
        return isInvalid && !batch.isEncoded() && !batch.isMaybeStored()
                ? encode(topic, partition, batch, outcome)
                : outcome;
    }

    private SendOutcome encode(String topic, int partition, PendingBatch batch, SendOutcome otherwise) {
        try {
            List<BatchEncoder.Result> results = encoder.encode(topic, partition, batch.unpack());
            return results.isEmpty() ? otherwise : new SendOutcome.Replaced(batch.encodedAs(results));
        } catch (JofkaException e) {
            return notSent(e);
        }
    }

    /** A preparatory request has failed, so this attempt has certainly not stored the batch. */
    private static SendOutcome notSent(JofkaException why) {
        return new SendOutcome.Failed(
                why.isOutcomeUnknown() ? new UnreachableException(String.valueOf(why.getMessage()), why) : why);
    }

    private SendOutcome exchange(String topic, int partition, int leader, HttpRequest request, int records) {
        try {
            long startNanos = System.nanoTime();
            HttpResponse response = nodes.exchange(leader, request);
            metrics.time(Meter.PRODUCE_TIME, System.nanoTime() - startNanos);
            metrics.count(Meter.BYTES_SENT, request.body().remaining());
            SendOutcome outcome = response.isOk()
                    ? stored(response)
                    : new SendOutcome.Failed(new ProblemException(response.problem()));
            if (outcome instanceof SendOutcome.Failed failed) {
                refreshLeadersIfNeeded(topic, failed.why());
            } else {
                metrics.count(Meter.RECORDS_SENT, records);
                metrics.count(TaggedMeter.TOPIC_RECORDS_SENT, Map.of("topic", topic), records);
            }
            return outcome;
        } catch (NotSent e) {
            topics.requestRefresh(topic);
            return new SendOutcome.Failed(new UnreachableException(e.getMessage() + ".", e));
        } catch (IOException e) {
            topics.requestRefresh(topic);
            return new SendOutcome.Failed(new UnknownOutcomeException(
                    "No response for a batch of topic '" + topic + "', partition " + partition + ": " + e.getMessage(),
                    e));
        } catch (IllegalStateException closed) {
            return new SendOutcome.Failed(new DataException("Cannot send the record: " + closed.getMessage(), closed));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new SendOutcome.Failed(
                    new UnknownOutcomeException("The producer was closed before the response arrived.", e));
        }
    }

    /** A success counts only if the body comes from a node: a gateway may have responded in its place. */
    private SendOutcome stored(HttpResponse response) {
        try {
            Map<String, @Nullable Object> members = Json.members(response.body());
            if (number(members, settings.acks().equals("0") ? "partition" : "baseOffset") >= 0) {
                return new SendOutcome.Stored(number(members, "baseOffset"), number(members, "logAppendTimeMs"));
            }
        } catch (DataException e) {
            // not JSON, so not from a node
        }
        return new SendOutcome.Failed(new UnknownOutcomeException(
                "A response with status " + response.status() + " does not say where the records were stored.", null));
    }

    private static long number(Map<String, @Nullable Object> members, String name) {
        return members.get(name) instanceof Long number ? number : -1;
    }

    private void refreshLeadersIfNeeded(String topic, JofkaException why) {
        boolean isUnknown = why instanceof ProblemException problem && problem.is(Fault.UNKNOWN_TOPIC_OR_PARTITION);
        if (why.isRetriable() || isUnknown) {
            topics.requestRefresh(topic);
        }
    }
}
