package io.jofka.node.boot.launcher;

import io.jofka.node.boot.HealthProbe;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;

/** The state of a running node according to its health checks. */
final class NodeState {
    static final String READY = "ready";

    private NodeState() {}

    /** Returns the HTTP response of {@code /health/<check>}. */
    interface Probe {
        String get(String check) throws IOException;
    }

    static String of(URI rest, int timeoutMs) {
        return of(check ->
                HealthProbe.get(rest.getHost(), rest.getPort(), rest.getScheme().equals("https"), check, timeoutMs));
    }

    static String of(Probe probe) {
        try {
            String response = probe.get("ready");
            if (HealthProbe.isUp(response)) {
                return READY;
            }
            return response.contains("\"name\":\"quorum\",\"status\":\"DOWN\"")
                            && HealthProbe.isUp(probe.get("started"))
                    ? "no-quorum"
                    : "starting";
        } catch (SocketTimeoutException e) {
            return "no-answer";
        } catch (IOException notListening) {
            return "starting";
        }
    }
}
