package io.jofka.node.queues.push;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.config.QueueConfigs;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.security.AccessPolicy.Enforcement;
import io.jofka.node.security.Authorizer;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.server.Platform;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives the records of one queue on a thread of its own, and posts each on another one. */
final class PushWorker {
    private static final System.Logger LOG = System.getLogger(PushWorker.class.getName());
    private static final int WAIT_MS = 1_000;
    private static final int PAUSE_MS = 50;
    private static final int MAX_BYTES = 4 << 20;
    private static final int GONE = 410;

    /** Statuses of an endpoint that works, but not for this record. */
    private static final Set<Integer> BAD_RECORD = Set.of(400, 409, 413, 415, 422);

    /** For the wait for a slot of the node, and for the acknowledgement. */
    private static final int SLACK_MS = 5_000;

    final QueueRef queue;
    final EndpointHealth health = new EndpointHealth();

    /** Completes when its last request is acknowledged. */
    final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private final PushWorkers.Shared node;
    private final Platform platform;
    private final QueueCoordination queues;
    private final PushTarget target;
    private final ClientQuotas quotas;
    private final String user;
    private final Semaphore slots;
    private final Phaser acknowledging = new Phaser(1);
    private final CountDownLatch stopped = new CountDownLatch(1);

    PushWorker(PushWorkers.Shared node, QueueRef queue) {
        this.node = node;
        this.platform = node.platform();
        this.queues = node.admin().queues();
        this.queue = queue;
        this.target = queue.definition().getPush();
        this.quotas = platform.security().control().quotas();
        this.user = target.getPrincipals(0).substring(target.getPrincipals(0).indexOf(':') + 1);
        this.slots = new Semaphore(target.getConcurrency());
    }

    /** Requests in progress end by themselves. */
    void stop() {
        stopped.countDown();
    }

    /** Waits for the requests of the worker that it replaces, which count for the same concurrency. */
    void runAfter(@Nullable CompletableFuture<Boolean> previous) {
        try {
            if (previous != null) {
                previous.join();
            }
            run();
        } finally {
            ended.complete(true);
        }
    }

    private void run() {
        Outcome<Destinations.Endpoint> endpoint = node.destinations().check(target.getUrl());
        if (!(endpoint instanceof Outcome.Ok<Destinations.Endpoint>(Destinations.Endpoint allowed))) {
            health.stopped(node.destinations().problem(target.getUrl()).orElseThrow());
            return;
        }
        try (WebhookClient client =
                new WebhookClient(node.destinations(), allowed, WebhookClient.Dialer.SYSTEM, platform.clock())) {
            for (long pauseMs = 0; !stopped.await(pauseMs, TimeUnit.MILLISECONDS); ) {
                client.closeIdle();
                pauseMs = step(client);
            }
            slots.acquire(target.getConcurrency());
            acknowledging.arriveAndAwaitAdvance();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns how long to wait before the next one. */
    private long step(WebhookClient client) throws InterruptedException {
        String obstacle = obstacle();
        health.stopped(obstacle);
        long quotaNanos = quota(0);
        if (!obstacle.isEmpty() || quotaNanos > 0) {
            return obstacle.isEmpty() ? Math.clamp(TimeUnit.NANOSECONDS.toMillis(quotaNanos), 1, WAIT_MS) : WAIT_MS;
        } else if (!slots.tryAcquire(WAIT_MS, TimeUnit.MILLISECONDS)) {
            return 0;
        }
        int free = 1 + slots.drainPermits();
        try {
            boolean probes = health.status().getProbing();
            if (probes && !health.isProbeDue(platform.clock().nanos())) {
                return PAUSE_MS;
            }
            for (Deliveries.Delivery delivery : receive(probes ? 1 : free)) {
                if (probes) {
                    health.probed(platform.clock().nanos());
                }
                Thread.startVirtualThread(() -> deliver(client, delivery));
                free--;
            }
            return 0;
        } catch (ProblemException unavailable) {
            return WAIT_MS;
        } catch (RuntimeException bug) {
            LOG.log(System.Logger.Level.ERROR, "The push of queue " + queue.name() + " has failed; retrying", bug);
            return WAIT_MS;
        } finally {
            slots.release(free);
        }
    }

    /** Why the principal that has set the push may not read the queue; empty if it may. */
    private String obstacle() {
        boolean permitted = permits(AclOperation.READ, ResourceType.GROUP, queue.name())
                && queue.topics().stream().allMatch(topic -> permits(AclOperation.READ, ResourceType.TOPIC, topic));
        boolean exists = target.getUser().isEmpty()
                || !platform.images()
                        .current()
                        .users()
                        .credentials(target.getUser())
                        .isEmpty();
        return permitted && exists
                ? ""
                : target.getPrincipals(0) + " has set the push, and may no longer read the queue and its topics.";
    }

    private boolean permits(AclOperation right, ResourceType type, String name) {
        Authorizer authorizer = platform.security().control().authorizer();
        return authorizer.enforcement() != Enforcement.ENFORCE
                || authorizer
                        .rules()
                        .decide(target.getPrincipalsList(), target.getClientAddress(), right, new Resource(type, name))
                        .allowed();
    }

    /** Counts bytes for the principal's quota, and returns how long it has to wait. */
    private long quota(int bytes) {
        return quotas.isActive() ? quotas.use(QuotaKey.CONSUMER_BYTE_RATE, user, "", bytes) : 0;
    }

    private List<Deliveries.Delivery> receive(int maxRecords) {
        List<Deliveries.Delivery> taken = new ArrayList<>();
        int maxBytes = (int) Math.clamp(quotas.burst(QuotaKey.CONSUMER_BYTE_RATE, user, ""), 1, MAX_BYTES);
        Exchange request = Exchange.newBuilder()
                .setMaxRecords(maxRecords)
                .setPrefersNew(health.prefersNew())
                .setMaxBytes(maxBytes)
                .setWaitMs(WAIT_MS)
                .setLockMs(target.getTimeoutMs() + 2 * SLACK_MS)
                .build();
        var _ = new Deliveries(platform, queues).receive(queue, request, new Deliveries.Receiver() {
            private long bytes;

            @Override
            public boolean take(Deliveries.Delivery delivery) {
                bytes += delivery.sizeBytes();
                if (bytes > maxBytes && !taken.isEmpty()) {
                    return false;
                }
                long _ = quota(delivery.sizeBytes());
                return taken.add(PushWorkers.copyOf(delivery));
            }

            @Override
            public boolean isWaiting(boolean waitedLong) {
                return stopped.getCount() > 0 && isCurrent() && obstacle().isEmpty();
            }
        });
        return taken;
    }

    /** False once the queue or its push has been changed or deleted. */
    private boolean isCurrent() {
        return queues.catalog().known(queue.name()).equals(Optional.of(queue));
    }

    private void deliver(WebhookClient client, Deliveries.Delivery delivery) {
        Ack.Builder ack = Ack.newBuilder()
                .setPartition(delivery.range().getPartition())
                .setFirst(delivery.record().offset())
                .setLast(delivery.record().offset())
                .setLockId(delivery.lockId())
                .setAction(Ack.Action.GIVE_BACK);
        int weight = PushWorkers.weight(delivery.sizeBytes());
        RecordDecoder decoder =
                platform.data().schemas().decoder(topic -> permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        try {
            while (node.requests().tryAcquire(weight, SLACK_MS, TimeUnit.MILLISECONDS)) {
                int held = weight;
                try {
                    WebhookMessage message = WebhookMessage.of(
                            queue, delivery, decoder, platform.clock().wallMs());
                    // JSON can need more memory than the stored record. It is not kept while waiting for that.
                    weight = PushWorkers.weight(message.body().remaining());
                    if (weight <= held) {
                        post(client, message, ack);
                        break;
                    }
                } finally {
                    node.requests().release(held);
                }
            }
        } catch (ProblemException behind) {
            ack.setDurationMs(WAIT_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            acknowledging.register();
            var _ = queues.begin(
                            queue.request().setExchange(Exchange.newBuilder().addAcks(ack)))
                    .whenComplete((_, _) -> acknowledging.arriveAndDeregister());
            slots.release();
        }
    }

    private void post(WebhookClient client, WebhookMessage message, Ack.Builder ack) {
        try {
            WebhookResponse response = client.post(message.headers(), message.body(), target.getTimeoutMs());
            if (response.status() / 100 == 2) {
                node.succeeded().increment();
                health.succeeded(platform.clock().wallMs());
                ack.setAction(Ack.Action.ACCEPT);
            } else if (response.status() == GONE) {
                pause();
                ack.setDurationMs(WAIT_MS);
            } else if (BAD_RECORD.contains(response.status())) {
                node.failed().increment();
                ack.setAction(Ack.Action.RELEASE)
                        .setReason("The endpoint rejected the record with status " + response.status() + ".");
                health.rejected(ack.getReason());
            } else {
                fail(ack, "The endpoint responded with status " + response.status() + ".");
            }
            if (ack.getAction() == Ack.Action.RELEASE && response.retryAfterMs() > 0) {
                ack.setDurationMs(response.retryAfterMs()).setKeepsBackoff(true);
            }
        } catch (UnknownHostException unknown) {
            fail(ack, "The host of the endpoint is unknown.");
        } catch (IOException failure) {
            fail(ack, "The request failed: " + failure.getMessage());
        }
    }

    private void fail(Ack.Builder ack, String error) {
        node.failed().increment();
        ack.setAction(Ack.Action.RELEASE).setReason(Deliveries.reason(error));
        if (health.failed(ack.getReason(), platform.clock().nanos())) {
            platform.node()
                    .events()
                    .publish(
                            "queue.push-failing",
                            "The endpoint of queue " + queue.name() + " keeps failing. " + ack.getReason(),
                            Map.of("queue", queue.name()));
        }
    }

    /** The endpoint wants no more requests. The record keeps its attempt. */
    private void pause() {
        node.failed().increment();
        var _ = health.failed(
                "The endpoint responded with status 410, which pauses the queue.",
                platform.clock().nanos());
        if (isCurrent() && !queues.catalog().settings(queue.name()).paused()) {
            var _ = QueueCoordination.attempt(() -> {
                node.admin().configure(queue.name(), List.of(QueueAdmin.set(QueueConfigs.PAUSED, "true")), false);
                platform.node()
                        .events()
                        .publish(
                                "queue.paused",
                                "Queue " + queue.name() + " is paused, because its endpoint is gone",
                                Map.of("queue", queue.name()));
                return true;
            });
        }
    }
}
