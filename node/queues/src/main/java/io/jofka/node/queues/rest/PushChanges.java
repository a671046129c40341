package io.jofka.node.queues.rest;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushSpec;
import io.jofka.node.access.Caller;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.config.QueueConfigs;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.queues.push.Signatures;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Checks and applies changes of the webhook of a queue. Thread-safe; throws problems. */
record PushChanges(Platform platform, QueueAdmin admin, Destinations destinations) {
    /** The example of Standard Webhooks: 10 attempts in 76 hours. */
    private static final String BACKOFF_MS = "5000,300000,1800000,7200000,18000000,36000000,50400000,72000000,86400000";

    private static final PushTarget DEFAULTS =
            PushTarget.newBuilder().setConcurrency(16).setTimeoutMs(15_000).build();
    private static final String ATTEMPTS = "10";
    private static final long BOTH_SECRETS_MS = TimeUnit.DAYS.toMillis(1);

    Push put(QueueRef queue, PushSpec spec) {
        PushTarget.Builder target =
                target(spec, queue.definition().hasPush() ? queue.definition().getPush() : DEFAULTS);
        ByteString secret = Signatures.newSecret();
        String details = "origin=" + Destinations.origin(target.getUrl());
        QueueRef changed = QueueCoordination.value(admin.audited("setQueuePush", queue.name(), details, () -> {
                    if (!queue.definition().hasPush()) {
                        admin.configure(queue.name(), schedule(queue.name()), false);
                    }
                    return admin.change(
                            queue.name(),
                            false,
                            next -> next.setPush(
                                    withSecrets(target, next, secret, Boolean.TRUE.equals(spec.rotateSecret()))));
                })
                .join());
        boolean isNew = changed.definition().getPush().getSecret().equals(secret);
        return QueueViews.push(changed, PushStatus.getDefaultInstance(), isNew ? Signatures.text(secret) : null);
    }

    private PushTarget.Builder target(PushSpec spec, PushTarget before) {
        String url = Objects.requireNonNullElse(spec.url(), before.getUrl());
        if (url.isEmpty()) {
            throw BodyFields.invalid("/url", "A push needs a URL.");
        }
        destinations.problem(url).ifPresent(problem -> {
            throw BodyFields.invalid("/url", problem);
        });
        Caller caller = CallerAccess.current().caller();
        String user = caller.login().principal().name();
        return PushTarget.newBuilder()
                .setUrl(url)
                .setConcurrency(BodyFields.whole("concurrency", spec.concurrency(), 1, 256, before.getConcurrency()))
                .setTimeoutMs(BodyFields.whole("timeoutMs", spec.timeoutMs(), 100, 120_000, before.getTimeoutMs()))
                .setWholeRecord(
                        spec.body() == null
                                ? before.getWholeRecord()
                                : BodyFields.choice("body", spec.body(), List.of("value", "record"))
                                        .equals("record"))
                .addAllPrincipals(caller.principals())
                .setClientAddress(caller.address())
                .setUser(platform.images().current().users().credentials(user).isEmpty() ? "" : user);
    }

    private PushTarget withSecrets(
            PushTarget.Builder target, Definition.Builder before, ByteString fresh, boolean rotates) {
        PushTarget old = before.getPush();
        return target.setSecret(rotates || !before.hasPush() ? fresh : old.getSecret())
                .setPreviousSecret(rotates ? old.getSecret() : old.getPreviousSecret())
                .setPreviousUntilMs(rotates ? platform.clock().wallMs() + BOTH_SECRETS_MS : old.getPreviousUntilMs())
                .build();
    }

    /** Endpoints are down for hours. Values that somebody has chosen stay. */
    private List<TopicAdmin.ConfigOp> schedule(String queue) {
        Map<String, String> own = admin.queues().catalog().ownConfigs(queue);
        String backoff = own.get(QueueConfigs.BACKOFF.name());
        List<TopicAdmin.ConfigOp> ops = new ArrayList<>();
        if (backoff == null || backoff.equals(QueueChanges.DEFAULTS.get(QueueConfigs.BACKOFF))) {
            ops.add(QueueAdmin.set(QueueConfigs.BACKOFF, BACKOFF_MS));
        }
        if (!own.containsKey(QueueConfigs.MAX_DELIVERIES.name())) {
            ops.add(QueueAdmin.set(QueueConfigs.MAX_DELIVERIES, ATTEMPTS));
        }
        return ops;
    }

    void delete(QueueRef queue) {
        if (!queue.definition().hasPush()) {
            throw new ProblemException(Fault.NOT_FOUND, "Queue '" + queue.name() + "' has no push.");
        }
        var _ = QueueCoordination.value(admin.audited(
                        "deleteQueuePush",
                        queue.name(),
                        "",
                        () -> admin.change(queue.name(), false, Definition.Builder::clearPush))
                .join());
    }
}
