package io.jofka.node.queues.push;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.model.FailureReason;
import io.jofka.node.common.Clock;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.machine.Responses;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.server.Platform;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.concurrent.TimeUnit;

/** Makes one request to an endpoint. */
public final class WebhookCall {
    private WebhookCall() {}

    /** Blocks. */
    static Attempt.Builder post(WebhookClient client, WebhookMessage message, int timeoutMs, Clock clock) {
        Attempt.Builder attempt = Attempt.newBuilder().setTimeMs(clock.wallMs()).setDeliveries(1);
        long startNanos = clock.nanos();

        try {
            WebhookResponse response = client.post(message.headers(), message.body(), timeoutMs);
            attempt.setStatus(response.status())
                    .setRetryAfterMs(response.retryAfterMs())
                    .setError(error(response));
        } catch (UnknownHostException unknown) {
            attempt.setError("The host of the endpoint is unknown.");
        } catch (IOException failure) {
            attempt.setError(Deliveries.truncateReason("The request failed: " + failure.getMessage()));
        }
        return attempt.setDurationMs((int) TimeUnit.NANOSECONDS.toMillis(clock.nanos() - startNanos));
    }

    /** Posts a signed message that belongs to no record. Blocks; throws a problem if this node does not allow the URL. */
    public static Attempt test(Platform platform, Destinations destinations, PushTarget target) {
        Clock clock = platform.clock();
        try (WebhookClient client =
                new WebhookClient(destinations, valueOrThrow(destinations.check(target.getUrl())), clock)) {
            return post(
                            client,
                            WebhookMessage.test(target, platform.node().random().nextUuid(), clock.wallMs()),
                            target.getTimeoutMs(),
                            clock)
                    .build();
        }
    }

    private static String error(WebhookResponse response) {
        int status = response.status();
        return status / 100 == 2
                ? ""
                : FailureReason.of(
                        "The endpoint " + (Responses.rejectsRecord(status) ? "rejected the record" : "responded")
                                + " with status " + status
                                + (Responses.isGone(status) ? ", which pauses the queue." : "."),
                        response.body());
    }
}
