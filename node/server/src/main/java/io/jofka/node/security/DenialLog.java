package io.jofka.node.security;

import io.jofka.node.access.Caller;
import io.jofka.node.access.Login;
import io.jofka.node.common.Clock;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Logs denials, equal ones at most once a minute, and remembers the last ones. Thread-safe.
 */
public final class DenialLog implements Consumer<AccessDenial> {
    private static final System.Logger LOGGER = System.getLogger("io.jofka.access");
    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_KINDS = 1_000;
    private static final int LINES_PER_SECOND = 100;

    private final Clock clock;
    private final ObjIntConsumer<AccessDenial> audit;

    /** The most recent one last. Guarded by this. */
    private final Map<AccessDenial, DenialCount> counts = new LinkedHashMap<>();

    private long secondSinceNanos;
    private int lines;

    /** @param unreported how often it happened since it was logged at {@code loggedNanos} */
    private record DenialCount(int count, long lastMs, long loggedNanos, int unreported) {}

    /**
     * Equal denials.
     *
     * @param lastMs time of the last one
     */
    public record Recent(AccessDenial denial, int count, long lastMs) {}

    /** @param audit gets each denial that is logged, and how often it happened since it was logged before */
    public DenialLog(Clock clock, ObjIntConsumer<AccessDenial> audit) {
        this.clock = clock;
        this.audit = audit;
        this.secondSinceNanos = clock.nanos();
    }

    /** Denials of a client are equal also after another login, for example with the next token. */
    private static AccessDenial withoutLogin(AccessDenial denial) {
        Caller caller = denial.caller();
        return new AccessDenial(
                new Caller(Login.ANONYMOUS, caller.principals(), caller.address()),
                denial.request(),
                denial.operation(),
                denial.resource(),
                denial.verdict(),
                denial.rejected());
    }

    @Override
    public void accept(AccessDenial denial) {
        int count = count(withoutLogin(denial));
        if (count > 0) {
            audit.accept(denial, count);
        }
        if (count > 0 && tryAcquireLogPermit(clock.nanos())) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    count == 1 ? denial.toString() : denial + ", " + count + " times since the last message");
        }
    }

    /** Returns how many denials the next line is about; 0 if there is none to write. */
    private synchronized int count(AccessDenial denial) {
        long now = clock.nanos();
        DenialCount last = counts.remove(denial);
        int unreported = last == null ? 1 : last.unreported() + 1;
        boolean due = last == null || now - last.loggedNanos() >= PERIOD_NANOS;
        counts.put(
                denial,
                new DenialCount(
                        last == null ? 1 : last.count() + 1,
                        clock.wallMs(),
                        due || last == null ? now : last.loggedNanos(),
                        due ? 0 : unreported));
        if (counts.size() > MAX_KINDS) {
            Iterator<AccessDenial> oldest = counts.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        return due ? unreported : 0;
    }

    /** A client that asks for many names must not fill the disk. The audit log has a limit of its own. */
    private synchronized boolean tryAcquireLogPermit(long now) {
        if (now - secondSinceNanos >= SECOND_NANOS) {
            secondSinceNanos = now;
            lines = 0;
        }
        return lines++ < LINES_PER_SECOND;
    }

    /** The last denials, the most recent one first. */
    public synchronized List<Recent> recent() {
        List<Recent> all = new ArrayList<>();
        counts.forEach((denial, last) -> all.addFirst(new Recent(denial, last.count(), last.lastMs())));
        return all;
    }
}
