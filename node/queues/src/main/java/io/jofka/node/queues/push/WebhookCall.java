package io.jofka.node.queues.push;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.node.common.Clock;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.server.Platform;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The result of one request to an endpoint. */
public record WebhookCall(Attempt attempt, long retryAfterMs) {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int GONE = 410;
    /** Statuses of an endpoint that works, but not for this record. */
    private static final Set<Integer> BAD_RECORD = Set.of(400, 409, 413, 415, 422);

    /** Blocks. */
    static WebhookCall post(WebhookClient client, WebhookMessage message, int timeoutMs, Clock clock) {
        Attempt.Builder attempt = Attempt.newBuilder().setTimeMs(clock.wallMs()).setDeliveries(1);
        long startNanos = clock.nanos();
        long retryAfterMs = 0;
        try {
            WebhookResponse response = client.post(message.headers(), message.body(), timeoutMs);
            retryAfterMs = response.retryAfterMs();
            attempt.setStatus(response.status()).setError(error(response.status()));
        } catch (UnknownHostException unknown) {
            attempt.setError("The host of the endpoint is unknown.");
        } catch (IOException failure) {
            attempt.setError(Deliveries.truncateReason("The request failed: " + failure.getMessage()));
        }
        return new WebhookCall(
                attempt.setDurationMs((int) TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos))
                        .build(),
                retryAfterMs);
    }

    /** Posts a signed message that belongs to no record. Blocks; throws a problem if this node does not allow the URL. */
    public static Attempt test(Platform platform, Destinations destinations, PushTarget target) {
        Clock clock = platform.clock();
        try (WebhookClient client = new WebhookClient(
                destinations, valueOrThrow(destinations.check(target.getUrl())), WebhookClient.Dialer.SYSTEM, clock)) {
            return post(
                            client,
                            WebhookMessage.test(target, platform.node().random().nextUuid(), clock.wallMs()),
                            target.getTimeoutMs(),
                            clock)
                    .attempt;
        }
    }

    private static String error(int status) {
        if (status / 100 == 2) {
            return "";
        }
        return "The endpoint " + (BAD_RECORD.contains(status) ? "rejected the record" : "responded") + " with status "
                + status + (status == GONE ? ", which pauses the queue." : ".");
    }

    boolean isGone() {
        return attempt.getStatus() == GONE;
    }

    boolean isBadRecord() {
        return BAD_RECORD.contains(attempt.getStatus());
    }

    boolean asksToSlowDown() {
        return attempt.getStatus() == TOO_MANY_REQUESTS || (retryAfterMs > 0 && !isBadRecord());
    }
}
