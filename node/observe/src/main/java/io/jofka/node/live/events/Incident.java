package io.jofka.node.live.events;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Instant;

/** A failure of a node, and the recovery of the cluster from it. Owned by {@link Incidents}. */
public final class Incident {
    /** For a step that has not been reached yet. */
    static final long NOT_YET = -1;

    final String cause;
    final int node;
    final long atMs;
    final String message;
    /** Partitions that the node led when the incident began. */
    final int leaders;

    final boolean wasController;

    /** For a flipped bit, the damaged partition as events name it; otherwise empty. */
    String partition = "";

    /** The cause has ended; the node may still have to catch up. */
    boolean causeEnded;

    // in ms since the beginning
    long detectedMs = NOT_YET;
    long controllerMs = NOT_YET;
    long ledMs = NOT_YET;
    long inSyncMs = NOT_YET;
    long repairedMs = NOT_YET;

    /** The incident is closed. */
    boolean closed;

    /** @param cause kill, pause, isolate, link, slow-disk, flip-bit, or silence if the failure lab did not cause it */
    Incident(String cause, int node, long atMs, String message, int leaders, boolean wasController) {
        this.cause = cause;
        this.node = node;
        this.atMs = atMs;
        this.message = message;
        this.leaders = leaders;
        this.wasController = wasController;
    }

    /** Whether a log was damaged while the node itself continues to work. */
    boolean isDamage() {
        return !partition.isEmpty();
    }

    /** Unique on this node. */
    String id() {
        return node + "-" + Long.toString(atMs, Character.MAX_RADIX);
    }

    public void write(JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeStringField("id", id());
        out.writeStringField("cause", cause);
        out.writeNumberField("node", node);
        out.writeStringField("at", Instant.ofEpochMilli(atMs).toString());
        out.writeStringField("sentence", message);
        out.writeNumberField("leaders", leaders);
        out.writeBooleanField("wasController", wasController);
        time(out, "detectedMs", detectedMs);
        time(out, "controllerMs", controllerMs);
        time(out, "ledMs", ledMs);
        time(out, "inSyncMs", inSyncMs);
        time(out, "repairedMs", repairedMs);
        out.writeBooleanField("done", closed);
        out.writeEndObject();
    }

    private static void time(JsonGenerator out, String name, long ms) throws IOException {
        if (ms != NOT_YET) {
            out.writeNumberField(name, ms);
        }
    }
}
