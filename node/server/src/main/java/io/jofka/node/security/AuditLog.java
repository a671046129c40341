package io.jofka.node.security;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.jofka.api.VisibleText;
import io.jofka.node.access.Caller;
import io.jofka.node.access.Verdict;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.ClientChange;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Writes who logged in, who was denied what, and who changed the metadata, as one JSON object per line. Contains no
 * passwords and no records. Thread-safe.
 */
public final class AuditLog {
    /** Logger that gets the lines. */
    public static final String LOGGER = "jofka.audit";

    private static final int MAX_TEXT = 2_000;
    private static final int LINES_PER_SECOND = 1_000;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int node;
    private final Clock clock;
    private final BooleanSupplier isWanted;
    private final Consumer<String> lines;
    private final JsonFactory json = new JsonFactory();
    private final LongAdder dropped = new LongAdder();

    /** Guarded by this. */
    private long sinceNanos;

    private int written;
    private int skipped;

    /**
     * @param isWanted whether logins and changes are of interest: without any users, there is nobody to name
     * @param lines gets each line, without its end
     */
    public AuditLog(int node, Clock clock, MeterRegistry metrics, BooleanSupplier isWanted, Consumer<String> lines) {
        this.node = node;
        this.clock = clock;
        this.isWanted = isWanted;
        this.lines = lines;
        this.sinceNanos = clock.nanos();
        FunctionCounter.builder("jofka.audit.dropped", dropped, LongAdder::sum)
                .description("Logins and denials that the audit log left out because there were too many")
                .register(metrics);
    }

    public void login(LoginAttempt attempt) {
        if (isWanted.getAsBoolean()) {
            Map<String, Object> line = line(attempt.failure().isEmpty() ? "login" : "login.failed");
            if (!attempt.user().isEmpty()) {
                line.put("principal", "User:" + attempt.user());
            }
            line.put("address", attempt.address());
            line.put("mechanism", attempt.mechanism());
            if (!attempt.failure().isEmpty()) {
                line.put("reason", attempt.failure());
            }
            writeRateLimited(line);
        }
    }

    /** @param count how often this happened since the last line about it */
    public void denied(AccessDenial denial, int count) {
        Map<String, Object> line = line(denial.rejected() ? "denied" : "would.be.denied");
        client(line, denial.caller());
        line.put("operation", denial.request());
        line.put("right", denial.operation().toString());
        line.put("resource", denial.resource().type() + " " + denial.resource().name());
        if (denial.verdict() instanceof Verdict.Matched matched) {
            line.put("acl", matched.acl().toString());
        }
        line.put("count", count);
        writeRateLimited(line);
    }

    /** Changes are exempt from the rate limit. */
    public void changed(ClientChange change) {
        if (isWanted.getAsBoolean()) {
            Map<String, Object> line = line("change");
            client(line, change.author().caller());
            line.put("face", change.author().protocol());
            line.put("operation", change.operation());
            line.put("resource", change.resource());
            if (!change.details().isEmpty()) {
                line.put("details", change.details());
            }
            line.put("result", change.result());
            lines.accept(text(line));
        }
    }

    private static void client(Map<String, Object> line, Caller caller) {
        line.put("principal", String.join(", ", caller.principals()));
        line.put("address", caller.address());
    }

    private Map<String, Object> line(String event) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("at", Instant.ofEpochMilli(clock.wallMs()).toString());
        line.put("node", node);
        line.put("event", event);
        return line;
    }

    private void writeRateLimited(Map<String, Object> line) {
        flush();
        synchronized (this) {
            if (written >= LINES_PER_SECOND) {
                skipped++;
                dropped.increment();
                return;
            }
            written++;
        }
        lines.accept(text(line));
    }

    /** Says how many lines were left out in the last second. Call regularly. */
    public void flush() {
        int before = 0;
        synchronized (this) {
            long now = clock.nanos();
            if (now - sinceNanos >= SECOND_NANOS) {
                sinceNanos = now;
                written = 0;
                before = skipped;
                skipped = 0;
            }
        }
        if (before > 0) {
            Map<String, Object> gap = line("left.out");
            gap.put("count", before);
            lines.accept(text(gap));
        }
    }

    private String text(Map<String, Object> line) {
        StringWriter text = new StringWriter(256);
        try (JsonGenerator out = json.createGenerator(text)) {
            out.writeStartObject();
            for (Map.Entry<String, Object> member : line.entrySet()) {
                out.writeFieldName(member.getKey());
                if (member.getValue() instanceof Integer number) {
                    out.writeNumber(number);
                } else {
                    out.writeString(VisibleText.shortened(member.getValue().toString(), MAX_TEXT));
                }
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
