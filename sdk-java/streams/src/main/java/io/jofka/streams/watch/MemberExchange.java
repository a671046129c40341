package io.jofka.streams.watch;

import io.jofka.api.model.StreamsQuestions;
import io.jofka.api.model.StreamsReport;
import io.jofka.sdk.admin.StreamsAdmin;
import io.jofka.sdk.error.JofkaException;
import io.jofka.streams.engine.Plan;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Tells the cluster what a member does, and answers its questions, so that every node can show the application. The
 * tasks never wait for it: it may fail without harm.
 */
public final class MemberExchange implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.streams");
    /** A node holds the exchange for about as long, unless it has questions. */
    private static final long EVERY_NANOS = Duration.ofMillis(900).toNanos();

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);
    /** The user may not have the right. */
    private static final Duration AFTER_REJECTION = Duration.ofMinutes(1);

    private static final int HOLD_MS = 1_000;
    private static final int MAX_HOST = 60;

    private final String application;
    private final String member;
    private final StreamsAdmin cluster;
    private final ReportWriter reports;
    private final RowQueries responses;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread;

    /**
     * @param tasks number of tasks of the application
     * @param name of the member in its group
     */
    public MemberExchange(StreamsAdmin cluster, Plan plan, MemberWatch member, int tasks, String name) {
        this.application = plan.application();
        this.member = name;
        this.cluster = cluster;
        this.reports = new ReportWriter(plan, member, tasks);
        this.responses = new RowQueries(plan, member);
        this.thread = Thread.ofVirtual().name(application + "-exchange").start(this::run);
    }

    /** Returns a new name that tells people where the member runs. */
    public static String newName() {
        String id = UUID.randomUUID().toString().substring(0, 8);
        try {
            String host = InetAddress.getLocalHost().getHostName();
            return host.substring(0, Math.min(MAX_HOST, host.length())).replaceAll("[^A-Za-z0-9._-]", "-") + "-" + id;
        } catch (UnknownHostException e) {
            return "member-" + id;
        }
    }

    private void run() {
        ReadyResponses ready = new ReadyResponses();
        try {
            while (closed.getCount() > 0) {
                long began = System.nanoTime();
                Duration pause = Duration.ZERO;
                try {
                    StreamsReport report = reports.write(ready.take());
                    StreamsQuestions questions =
                            cluster.exchange(application, member, report, ready.isEmpty() ? HOLD_MS : 0);
                    ready.add(responses.execute(questions.items()));
                    if (ready.isEmpty()) {
                        pause = Duration.ofNanos(Math.max(0, EVERY_NANOS - (System.nanoTime() - began)));
                    }
                } catch (JofkaException e) {
                    ready.clear();
                    pause = e.isRetriable() || e.isOutcomeUnknown() ? AFTER_FAILURE : AFTER_REJECTION;
                    LOG.log(Level.DEBUG, "{0} is not shown by the cluster: {1}", application, e.getMessage());
                }
                closed.await(pause.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, application + " is no longer shown by the cluster", e);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
    }
}
