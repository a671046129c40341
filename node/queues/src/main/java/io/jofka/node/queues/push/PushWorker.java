package io.jofka.node.queues.push;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.coordinator.Deliveries;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RunAsIdentity;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.machine.Responses;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.security.ClientQuotas;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    private static final int MAX_BYTES = 4 << 20;

    private static final int FILTER_BATCH_RECORDS = 200;
    /** For the wait for a slot of the node, and for the acknowledgement. */
    private static final int SLACK_MS = 5_000;

    final QueueRef queue;
    final RecentRequests recent;

    /** Completes when its last request is acknowledged. */
    final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private final PushWorkers.Shared node;
    private final Platform platform;
    private final QueueCoordination queues;
    private final PushTarget target;
    private final ClientQuotas quotas;
    private final String user;
    private final RunAsIdentity owner;
    private final Semaphore slots;

    private final Phaser acknowledging = new Phaser(1);
    private final CountDownLatch stopped = new CountDownLatch(1);
    private @Nullable PushFilter filter;

    /** Why it sends nothing, or empty. */
    private volatile String obstacle = "";
    /** Records that have passed the filter and were given back. Only these are received under the limits of the queue. */
    private int knownMatches;

    PushWorker(PushWorkers.Shared node, QueueRef queue, List<Attempt> earlier) {
        this.node = node;
        this.recent = new RecentRequests(node.platform().clock(), earlier);
        this.platform = node.platform();
        this.queues = node.admin().queues();
        this.queue = queue;
        this.target = queue.definition().getPush();
        this.quotas = platform.security().control().quotas();
        this.user = target.getPrincipals(0).substring(target.getPrincipals(0).indexOf(':') + 1);
        this.owner =
                new RunAsIdentity(platform, target.getPrincipalsList(), target.getClientAddress(), target.getUser());

        this.slots = new Semaphore(target.getConcurrency());
    }

    PushStatus status() {
        return PushStatus.newBuilder()
                .setStopped(obstacle)
                .addAllAttempts(recent.attempts())
                .build();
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
            obstacle = node.destinations().problem(target.getUrl()).orElseThrow();
            return;
        }
        try (WebhookClient client = new WebhookClient(node.destinations(), allowed, platform.clock())) {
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
        String authError = authorizationError();
        obstacle = authError;
        long pauseMs = Math.ceilDiv(chargeQuota(0), 1_000_000);
        if (!authError.isEmpty() || pauseMs > 0) {
            return authError.isEmpty() ? Math.min(pauseMs, WAIT_MS) : WAIT_MS;
        } else if (!slots.tryAcquire(WAIT_MS, TimeUnit.MILLISECONDS)) {
            return 0;
        }
        int free = 1 + slots.drainPermits();
        try {
            if (filter == null && !target.getWhere().isEmpty()) {
                filter = PushFilter.of(target.getWhere());
            }
            Round round = new Round(target.getConcurrency() - free, filter != null && knownMatches <= 0);
            round.receive(filter == null ? free : Math.min(free, knownMatches));
            knownMatches = round.filtersOnly
                    ? round.matches
                    : (round.taken.isEmpty() && !round.isHeldBack) ? 0 : knownMatches - round.taken.size();
            for (Admitted one : round.taken) {

                Thread.startVirtualThread(() -> deliver(client, one));
                free--;
            }
            // the end of a request may show that the endpoint responds
            free += round.isHeldBack && slots.tryAcquire(WAIT_MS, TimeUnit.MILLISECONDS) ? 1 : 0;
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
    private String authorizationError() {
        return (owner.permits(AclOperation.READ, ResourceType.GROUP, queue.name())
                        && queue.topics().stream()
                                .allMatch(topic -> owner.permits(AclOperation.READ, ResourceType.TOPIC, topic)))
                ? ""
                : target.getPrincipals(0) + " has set the push, and may no longer read the queue and its topics.";
    }

    private RecordDecoder decoder() {
        return platform.data()
                .schemas()
                .decoder(topic -> owner.permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
    }

    /** Counts bytes for the principal's quota, and returns how long it has to wait. */
    private long chargeQuota(int bytes) {
        return quotas.isActive() ? quotas.use(QuotaKey.CONSUMER_BYTE_RATE, user, "", bytes) : 0;
    }

    /** @param unresponsiveSlots what it has of the node's slots for endpoints without a recent response */
    private record Admitted(Deliveries.Delivery delivery, int unresponsiveSlots) {}

    /** One receive. */
    private final class Round implements Deliveries.Receiver {
        final List<Admitted> taken = new ArrayList<>();
        /** Whether it only applies the filter. */
        final boolean filtersOnly;

        int matches;
        boolean isHeldBack;

        private final int running;
        private final int maxBytes =
                (int) Math.clamp(quotas.burst(QuotaKey.CONSUMER_BYTE_RATE, user, ""), 1, MAX_BYTES);
        private final Exchange.Builder skipped = Exchange.newBuilder();
        private long bytes;

        Round(int running, boolean filtersOnly) {
            this.filtersOnly = filtersOnly;
            this.running = running;
        }

        void receive(int free) {
            isHeldBack = isLimited() && node.unresponsive().availablePermits() == 0;
            if (isHeldBack) {
                return;
            }
            try {
                var _ = new Deliveries(platform, queues)
                        .receive(
                                queue,
                                Exchange.newBuilder()
                                        .setMaxRecords(filtersOnly ? FILTER_BATCH_RECORDS : free)
                                        .setIgnoresLimits(filtersOnly)
                                        .setNode(Ids.PUSH_NODE)
                                        .setMaxBytes(maxBytes)
                                        .setWaitMs(WAIT_MS)
                                        .setLockMs(target.getTimeoutMs() + 2 * SLACK_MS)
                                        .build(),
                                this);
            } catch (RuntimeException failure) {
                taken.forEach(one -> node.unresponsive().release(one.unresponsiveSlots));
                throw failure;
            }
            if (skipped.getAcksCount() > 0) {
                var _ = queues.askAsync(queue.request().setExchange(skipped)).join();
            }
        }

        /** An idle endpoint gets one request to show that it responds. */
        private boolean isLimited() {
            return recent.isSilent()
                    || (running + taken.size() > 0 && !recent.hasRespondedWithin(target.getTimeoutMs()));
        }

        @Override
        public boolean take(Deliveries.Delivery delivery) {
            bytes += delivery.sizeBytes();
            if (bytes > maxBytes && !taken.isEmpty()) {
                return false;
            }
            Ack.Builder ack = ack(delivery);
            if (filter != null && !filter.passes(delivery, decoder(), ack)) {
                skipped.addAcks(ack);
            } else if (filtersOnly) {
                matches++;
                skipped.addAcks(ack);
                return true;
            } else {
                int weight = isLimited()
                        ? Math.min(PushWorkers.slotsFor(delivery.sizeBytes()), PushWorkers.UNRESPONSIVE_SLOTS)
                        : 0;
                isHeldBack = !node.unresponsive().tryAcquire(weight);
                if (isHeldBack) {
                    return false;
                }
                taken.add(new Admitted(delivery.copy(), weight));
            }
            long _ = chargeQuota(delivery.sizeBytes());
            return true;
        }

        @Override
        public boolean isWaiting(boolean waitedLong) {
            return stopped.getCount() > 0
                    && !isHeldBack
                    && isCurrent()
                    && authorizationError().isEmpty();
        }
    }

    /** Whether this definition of its queue has the same topics and push. */
    boolean serves(QueueRef other) {
        return other.definition().getId() == queue.definition().getId()
                && other.definition().getPush().toBuilder()
                        .setRevision(target.getRevision())
                        .build()
                        .equals(target)
                && other.topics().equals(queue.topics());
    }

    private boolean isCurrent() {
        return queues.catalog().known(queue.name()).filter(this::serves).isPresent();
    }

    private static Ack.Builder ack(Deliveries.Delivery delivery) {
        return Ack.newBuilder()
                .setPartition(delivery.range().getPartition())
                .setFirst(delivery.record().offset())
                .setLast(delivery.record().offset())
                .setLockId(delivery.lockId())
                .setAction(Ack.Action.GIVE_BACK);
    }

    private void acknowledge(Exchange.Builder acks) {
        acknowledging.register();
        var _ = queues.askAsync(queue.request().setExchange(acks))
                .whenComplete((_, _) -> acknowledging.arriveAndDeregister());
    }

    private void deliver(WebhookClient client, Admitted admitted) {
        Deliveries.Delivery delivery = admitted.delivery;
        Ack.Builder ack = ack(delivery);
        int weight = PushWorkers.slotsFor(delivery.sizeBytes());
        RecordDecoder decoder = decoder();
        try {
            while (node.requests().tryAcquire(weight, SLACK_MS, TimeUnit.MILLISECONDS)) {
                int held = weight;
                try {
                    WebhookMessage message = WebhookMessage.of(
                            queue, delivery, decoder, platform.clock().wallMs());
                    // JSON can need more memory than the stored record. It is not kept while waiting for that.
                    weight = PushWorkers.slotsFor(message.body().remaining());
                    if (weight <= held) {
                        handleResponse(
                                WebhookCall.post(client, message, target.getTimeoutMs(), platform.clock()),
                                delivery,
                                ack);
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
            node.unresponsive().release(admitted.unresponsiveSlots);
            acknowledge(Exchange.newBuilder().addAcks(ack));
            slots.release();
        }
    }

    /** The coordinator judges the endpoint by the attempt, and may lengthen the delay or give the attempt back. */
    private void handleResponse(Attempt.Builder response, Deliveries.Delivery delivery, Ack.Builder ack) {
        Attempt attempt = response.setRecord(
                        Ids.offset(delivery.partition(), delivery.record().offset()))
                .setDeliveries(delivery.range().getDeliveries())
                .setIsRetry(!delivery.range().getReason().isEmpty())
                .build();
        recent.add(attempt, node.maxAttempts().getAsInt());
        (attempt.getError().isEmpty() ? node.succeeded() : node.failed()).increment();
        ack.setReason(attempt.getError());
        if (isCurrent()) {
            ack.setAttempt(attempt);
        }
        if (attempt.getError().isEmpty()) {
            ack.setAction(Ack.Action.ACCEPT);
        } else if (Responses.isGone(attempt.getStatus())) {
            pause();
            ack.setDurationMs(WAIT_MS);
        } else {
            ack.setAction(Ack.Action.RELEASE)
                    .setDurationMs(attempt.getRetryAfterMs())
                    .setKeepsBackoff(true);
        }
    }

    /** The endpoint wants no more requests. The record keeps its attempt. */
    private void pause() {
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
