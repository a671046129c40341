package io.jofka.node.queues.rest;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Push;
import io.jofka.api.model.PushSpec;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RunAsIdentity;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.machine.Responses;
import io.jofka.node.queues.proto.Attempt;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.OldSecret;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.queues.push.PushFilter;
import io.jofka.node.queues.push.Signatures;
import io.jofka.node.queues.push.WebhookCall;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Checks and applies changes of the webhook of a queue. Thread-safe; throws problems. */
record PushChanges(Platform platform, QueueAdmin admin, Destinations destinations) {
    /** The example of Standard Webhooks: 10 attempts in 76 hours. */
    private static final String BACKOFF_MS = "5000,300000,1800000,7200000,18000000,36000000,50400000,72000000,86400000";

    private static final PushTarget DEFAULTS = PushTarget.newBuilder()
            .setConcurrency(16)
            .setTimeoutMs(15_000)
            .setDisableAfterMs(TimeUnit.DAYS.toMillis(5))
            .build();
    private static final String ATTEMPTS = "10";
    private static final int MAX_OLD_SECRETS = 10;
    private static final int MAX_HEADER_BYTES = 8 << 10;
    private static final Pattern HEADER_NAME = Pattern.compile(
            "(?!(host|content-length|transfer-encoding|connection|upgrade|expect|te|trailer|webhook-(id|timestamp|signature)|jofka-delivery-count|jofka-resent-at)$)[\\w!#$%&'*+.^`|~-]+",
            Pattern.CASE_INSENSITIVE);
    private static final long BOTH_SECRETS_MS = TimeUnit.DAYS.toMillis(1);

    Push put(QueueRef queue, PushSpec spec) {
        PushTarget.Builder target =
                target(spec, queue.definition().hasPush() ? queue.definition().getPush() : DEFAULTS);
        ByteString secret = secret(spec);
        boolean replacesSecret = spec.secret() != null || Boolean.TRUE.equals(spec.rotateSecret());
        String details = "origin=" + Destinations.origin(target.getUrl());
        QueueRef changed = admin.runAudited("setQueuePush", queue.name(), details, () -> {
            boolean wasGone = queue.definition().hasPush()
                    && admin.queues().catalog().settings(queue.name()).paused()
                    && Responses.isGone(admin.queues().describe(queue).getPush().getLastStatus());
            if (!queue.definition().hasPush()) {
                admin.configure(queue.name(), defaultRetryConfigs(queue.name()), false);
            }
            QueueRef next = admin.change(
                    queue.name(), false, one -> one.setPush(withSecrets(target, one, secret, replacesSecret)));
            if (wasGone && !target.getUrl().equals(queue.definition().getPush().getUrl())) {
                admin.configure(queue.name(), List.of(QueueAdmin.set(QueueConfigs.PAUSED, "false")), false);
            }
            return next;
        });
        // the only response with a new secret must not depend on the coordinator
        boolean isNew = spec.secret() == null
                && changed.definition().getPush().getSecret().equals(secret);
        return isNew || !queue.definition().hasPush()
                ? QueueViews.push(changed, PushStatus.getDefaultInstance(), isNew ? Signatures.text(secret) : null)
                : QueueViews.push(changed, admin.queues().describe(changed).getPush(), null);
    }

    private PushTarget.Builder target(PushSpec spec, PushTarget before) {
        String url = Objects.requireNonNullElse(spec.url(), before.getUrl());
        if (url.isEmpty()) {
            throw BodyFields.invalid("/url", "A push needs a URL.");
        }
        destinations.problem(url).ifPresent(problem -> {
            throw BodyFields.invalid("/url", problem);
        });
        RunAsIdentity caller = RunAsIdentity.caller(platform);
        String where =
                Objects.requireNonNullElse(spec.where(), before.getWhere()).strip();
        if (!where.isEmpty()) {
            var _ = PushFilter.of(where);
        }
        String prefix = Objects.requireNonNullElse(spec.headerPrefix(), Signatures.prefix(before));
        Map<String, String> headers = headers(spec, url, before);
        if (!prefix.matches("[A-Za-z][A-Za-z0-9-]{0,49}(?<!-)")
                || headers.keySet().stream()
                        .anyMatch(name -> name.matches("(?i)" + prefix + "-(id|timestamp|signature)"))) {
            throw BodyFields.invalid(
                    "/headerPrefix",
                    "The prefix is a name such as svix, without the last '-'. No header of the push may have a name that it makes.");
        }
        long disableAfterMs = Objects.requireNonNullElse(spec.disableAfterMs(), before.getDisableAfterMs());
        if (disableAfterMs < 0) {
            throw BodyFields.invalid("/disableAfterMs", "The time must be positive, or 0 for never.");
        }
        return PushTarget.newBuilder()
                .setHeaderPrefix(prefix.equals(Signatures.prefix(DEFAULTS)) ? "" : prefix)
                .setDisableAfterMs(disableAfterMs)
                .setUrl(url)
                .setWhere(where)
                .putAllHeaders(headers)
                .setConcurrency(BodyFields.integer("concurrency", spec.concurrency(), 1, 256, before.getConcurrency()))
                .setTimeoutMs(BodyFields.integer("timeoutMs", spec.timeoutMs(), 100, 120_000, before.getTimeoutMs()))
                .setWholeRecord(
                        spec.body() == null
                                ? before.getWholeRecord()
                                : BodyFields.choice("body", spec.body(), List.of("value", "record"))
                                        .equals("record"))
                .addAllPrincipals(caller.principals())
                .setClientAddress(caller.address())
                .setUser(caller.user());
    }

    private static ByteString secret(PushSpec spec) {
        String own = spec.secret();
        if (own != null && Boolean.TRUE.equals(spec.rotateSecret())) {
            throw BodyFields.invalid("/secret", "Give either a secret or rotateSecret.");
        }
        return own == null
                ? Signatures.newSecret()
                : Signatures.parse(own)
                        .orElseThrow(() ->
                                BodyFields.invalid("/secret", "A secret is whsec_ and 16 to 128 bytes in Base64."));
    }

    /** No message repeats a name or value, since either may be a misplaced token. */
    private static Map<String, String> headers(PushSpec spec, String url, PushTarget before) {
        Map<String, String> given = spec.headers();
        if (given == null) {
            if (before.getHeadersCount() > 0 && !url.equals(before.getUrl())) {
                throw BodyFields.invalid(
                        "/headers", "Stored headers are not sent to another URL. Give them again, or {} for none.");
            }
            return before.getHeadersMap();
        }
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        given.forEach((name, value) -> {
            if (!HEADER_NAME.matcher(name).matches() || !names.add(name) || !value.matches("[ -~]*")) {
                throw BodyFields.invalid(
                        "/headers",
                        "Each header needs a valid name of its own that the push does not set itself, and a value of printable ASCII.");
            }
        });
        if (given.toString().length() > MAX_HEADER_BYTES) {
            throw BodyFields.invalid("/headers", "The headers can have at most " + MAX_HEADER_BYTES + " bytes.");
        }
        return given;
    }

    /** Each replaced secret keeps signing for one day, since the endpoint may never have got the next one. */
    private PushTarget withSecrets(
            PushTarget.Builder target, Definition.Builder before, ByteString fresh, boolean replaces) {
        PushTarget old = before.getPush();
        long nowMs = platform.clock().wallMs();
        ByteString secret = (replaces || !before.hasPush()) ? fresh : old.getSecret();
        List<OldSecret> signing = new ArrayList<>(old.getOlderSecretsList());
        signing.add(OldSecret.newBuilder()
                .setSecret(old.getPreviousSecret())
                .setUntilMs(old.getPreviousUntilMs())
                .build());
        signing.add(OldSecret.newBuilder()
                .setSecret(old.getSecret())
                .setUntilMs(nowMs + BOTH_SECRETS_MS)
                .build());
        signing.removeIf(one -> one.getUntilMs() <= nowMs
                || one.getSecret().isEmpty()
                || one.getSecret().equals(secret));
        if (signing.size() > MAX_OLD_SECRETS) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION, "A secret can be replaced at most " + MAX_OLD_SECRETS + " times a day.");
        }
        OldSecret previous = signing.isEmpty() ? OldSecret.getDefaultInstance() : signing.removeLast();
        return target.clone()
                .setRevision(before.getRevision())
                .setSecret(secret)
                .setPreviousSecret(previous.getSecret())
                .setPreviousUntilMs(previous.getUntilMs())
                .addAllOlderSecrets(signing)
                .build();
    }

    /** Returns retry settings that outlast hours of downtime. Values that a user has set are kept. */
    private List<ConfigOp> defaultRetryConfigs(String queue) {
        Map<String, String> own = admin.queues().catalog().ownConfigs(queue);
        String backoff = own.get(QueueConfigs.BACKOFF.name());
        List<ConfigOp> ops = new ArrayList<>();
        if (backoff == null || backoff.equals(QueueChanges.DEFAULTS.get(QueueConfigs.BACKOFF))) {
            ops.add(QueueAdmin.set(QueueConfigs.BACKOFF, BACKOFF_MS));
        }
        if (!own.containsKey(QueueConfigs.MAX_DELIVERIES.name())) {
            ops.add(QueueAdmin.set(QueueConfigs.MAX_DELIVERIES, ATTEMPTS));
        }
        return ops;
    }

    Attempt test(QueueRef queue) {
        requirePush(queue);
        PushTarget target = queue.definition().getPush();
        return admin.runAudited(
                "testQueuePush", queue.name(), "", () -> WebhookCall.test(platform, destinations, target));
    }

    static void requirePush(QueueRef queue) {
        if (!queue.definition().hasPush()) {
            throw new ProblemException(Fault.NOT_FOUND, "Queue '" + queue.name() + "' has no push.");
        }
    }

    void delete(QueueRef queue) {
        requirePush(queue);
        admin.runAudited(
                "deleteQueuePush",
                queue.name(),
                "",
                () -> admin.change(queue.name(), false, Definition.Builder::clearPush));
    }
}
