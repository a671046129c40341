package io.jofka.node.live.monitor;

import io.jofka.node.live.proto.Load;
import io.jofka.node.live.proto.NodeReportRequest;
import io.jofka.node.live.proto.NodeReportResponse;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Keeps track of another node: its last report, when to poll it next, and whether it answers. One request is open at a
 * time. Time is passed as an argument; owned by one thread.
 */
final class PeerPoller {
    /** How long an answer may be delayed while there are readers: a node then has something to report every second. */
    private static final int WAIT_MS = 1_200;

    /** The same without readers. */
    private static final int UNREAD_WAIT_MS = 5_500;

    /** Time after the longest delay at which a request fails. */
    private static final int GRACE_MS = 500;

    /** Time after the longest delay at which a node without an answer is silent. */
    private static final long SILENT_NANOS = TimeUnit.MILLISECONDS.toNanos(600);
    /** Time between requests to a node that does not answer. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final int REJECTIONS = 2;

    /** Whether the node answers this one. */
    enum Presence {
        /** It has not answered yet. */
        UNKNOWN,
        RESPONDING,
        SILENT
    }

    private long incarnation;
    private long eventsAfter;
    private long loadAfter;
    private long flowAfter;
    private long statsAfter;
    private Optional<Load> load = Optional.empty();
    private Presence presence = Presence.UNKNOWN;
    private boolean polling;
    private int requests;
    private int waitMs = WAIT_MS;
    private long nextNanos;
    /** Set with the first request after an answer. */
    private long silentNanos;

    private boolean answered = true;
    private int failures;
    private int rejections;

    PeerPoller(long now) {
        this.nextNanos = now;
        this.silentNanos = now;
    }

    /**
     * The next request, if it is due.
     *
     * @param readers whether somebody reads the measurements; if so, this replaces a request that may wait for long
     */
    Optional<NodeReportRequest> nextRequest(long now, boolean readers, boolean flow) {
        boolean replaces = polling && readers && waitMs > WAIT_MS;
        if (!replaces && (polling || now - nextNanos < 0)) {
            return Optional.empty();
        }
        polling = true;
        requests++;
        waitMs = readers ? WAIT_MS : UNREAD_WAIT_MS;
        if (answered || replaces) {
            answered = false;
            silentNanos = now + TimeUnit.MILLISECONDS.toNanos(waitMs) + SILENT_NANOS;
        }
        return Optional.of(NodeReportRequest.newBuilder()
                .setLoad(readers)
                .setIncarnation(incarnation)
                .setEventsAfter(eventsAfter)
                .setLoadAfter(loadAfter)
                .setFlowAfter(flowAfter)
                .setStatsAfter(statsAfter)
                .setFlow(flow)
                .setWaitMs(waitMs)
                .build());
    }

    /** Number of the latest request. Answers to earlier ones must be ignored, since the latest repeats their question. */
    int latestRequest() {
        return requests;
    }

    /** Total timeout of the latest request in ms. */
    int timeoutMs() {
        return waitMs + GRACE_MS;
    }

    /** @param pauseNanos time until the next request */
    void succeeded(NodeReportResponse report, long now, long pauseNanos) {
        polling = false;
        nextNanos = now + pauseNanos;
        answered = true;
        failures = 0;
        rejections = 0;
        incarnation = report.getIncarnation();
        eventsAfter = report.getLastEvent();
        loadAfter = report.getLastLoad();
        flowAfter = report.getLastFlow();
        statsAfter = report.getLastStats();
        if (report.hasLoad()) {
            load = Optional.of(report.getLoad());
        }
    }

    /** @param rejected whether the connection was refused */
    void failed(boolean rejected, long now) {
        polling = false;
        // a broken connection often means that the process has ended, which the next attempt shows
        nextNanos = failures++ == 0 ? now : now + PAUSE_NANOS;
        silentNanos = Math.min(silentNanos - now, TimeUnit.MILLISECONDS.toNanos(WAIT_MS) + SILENT_NANOS) + now;
        rejections = rejected ? rejections + 1 : 0;
    }

    /** The node's presence, if it has gone or returned since the last call. */
    Optional<Presence> presenceChange(long now) {
        Presence before = presence;
        if (rejections >= REJECTIONS || (!answered && now - silentNanos > 0)) {
            presence = before == Presence.UNKNOWN ? before : Presence.SILENT;
        } else if (incarnation != 0) {
            presence = Presence.RESPONDING;
        }
        return presence == before || before == Presence.UNKNOWN ? Optional.empty() : Optional.of(presence);
    }

    boolean isResponding() {
        return presence == Presence.RESPONDING;
    }

    /** The load that it last reported. */
    Optional<Load> load() {
        return load;
    }
}
