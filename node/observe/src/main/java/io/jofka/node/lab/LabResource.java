package io.jofka.node.lab;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.FaultSpec;
import io.jofka.api.model.Lab;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.BodyReader;
import io.jofka.node.rest.resource.CurrentRequest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/**
 * The failure lab. It can end processes, and clients are not authenticated, so it serves only clients on the node's own
 * machine.
 */
@Singleton
@Path("/lab")
@Produces(MediaType.APPLICATION_JSON)
public final class LabResource {
    private static final int DISK_DELAY_MS = 100;
    private static final int MAX_DISK_DELAY_MS = 10_000;
    private static final int MAX_DELAY_MS = 60_000;
    private static final int ALL_PERCENT = 100;

    private final Optional<LabService> enabled;
    private final BodyReader bodies = new BodyReader();

    /** @param service empty unless the failure lab is enabled */
    public record OptionalLab(Optional<LabService> service) {}

    @Inject
    LabResource(OptionalLab lab) {
        this.enabled = lab.service();
    }

    @GET
    public Lab get() {
        return enabled.map(lab -> LabViews.of(lab, lab.state())).orElseGet(LabViews::off);
    }

    @POST
    @Path("/heal")
    public Lab healAll() {
        LabService lab = open();
        lab.publishRequest("heal everything", caller());
        return done(lab, lab.healAll());
    }

    @POST
    @Path("/nodes/{node}/{verb}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Lab disturb(@PathParam("node") String id, @PathParam("verb") String verb, InputStream body) {
        LabService lab = open();
        LabVerb operation = LabVerb.of(verb);
        LabSpec spec = new LabSpec("'" + operation.text() + "'", bodies.readOptional(FaultSpec.class, body));
        spec.requireOnly(operation.members());
        int node = node(lab, "node", id);
        int ttlSeconds = spec.ttlSeconds();
        int delayMs = spec.delayMs(1, MAX_DISK_DELAY_MS, DISK_DELAY_MS);
        lab.publishRequest(operation.text() + " node " + node, caller());
        return done(
                lab,
                switch (operation) {
                    case KILL -> lab.kill(node);
                    case PAUSE -> lab.pause(node, ttlSeconds);
                    case RESUME -> lab.resume(node);
                    case ISOLATE -> lab.isolate(node, ttlSeconds);
                    case SLOW_DISK -> lab.slowDisk(node, delayMs, ttlSeconds);
                    case HEAL -> lab.heal(node);
                    case RESTART -> lab.restart(node);
                    case FLIP_BIT -> lab.flipBit(node);
                });
    }

    @PUT
    @Path("/links/{from}/{to}")
    @Consumes(MediaType.APPLICATION_JSON)
    public Lab disturbLink(@PathParam("from") String from, @PathParam("to") String to, InputStream body) {
        LabService lab = open();
        LabSpec spec = new LabSpec("a link", bodies.readOptional(FaultSpec.class, body));
        int sender = node(lab, "from", from);
        int receiver = other(sender, node(lab, "to", to));
        int ttlSeconds = spec.ttlSeconds();
        int delayMs = spec.delayMs(0, MAX_DELAY_MS, 0);
        int lossPercent = spec.lossPercent(spec.hasDelay() ? 0 : ALL_PERCENT);
        if (delayMs == 0 && lossPercent == 0) {
            throw BodyFields.invalid("/delayMs", "The fault would have no effect: set 'delayMs' or 'lossPercent'.");
        }
        boolean bothWays = spec.bothWays();
        lab.publishRequest("disturb the link from node " + sender + " to node " + receiver, caller());
        return done(lab, lab.link(sender, receiver, delayMs, lossPercent, bothWays, ttlSeconds));
    }

    @DELETE
    @Path("/links/{from}/{to}")
    public Response healLink(@PathParam("from") String from, @PathParam("to") String to) {
        LabService lab = open();
        int sender = node(lab, "from", from);
        int receiver = other(sender, node(lab, "to", to));
        lab.publishRequest("heal the link from node " + sender + " to node " + receiver, caller());
        done(lab, lab.healLink(sender, receiver));
        return Response.noContent().build();
    }

    private static int node(LabService lab, String name, String id) {
        int node = (int) Parameters.integer(name, id, 0, Integer.MAX_VALUE);
        if (!lab.isKnown(node)) {
            throw new ProblemException(Fault.UNKNOWN_NODE, "Node " + node + " is not registered.");
        }
        return node;
    }

    private static int other(int sender, int receiver) {
        if (sender == receiver) {
            throw ProblemException.parameter(
                    "to", "A link connects two different nodes, but both are node " + sender + ".");
        }
        return receiver;
    }

    private LabService open() {
        LabService lab = enabled.orElseThrow(() -> new ProblemException(Fault.FEATURE_OFF, LabViews.HOW_TO_OPEN));
        ServerRequest request = CurrentRequest.get();
        if (!isSameMachine(request.remotePeer().address(), request.localPeer().address())) {
            throw new ProblemException(
                    Fault.FORBIDDEN,
                    "The failure lab accepts requests only from the node's own machine, because callers are not"
                            + " authenticated.");
        }
        return lab;
    }

    /** Whether a connection comes from this machine. */
    static boolean isSameMachine(SocketAddress remote, SocketAddress local) {
        return remote instanceof InetSocketAddress caller
                && local instanceof InetSocketAddress node
                && (caller.getAddress().isLoopbackAddress()
                        || caller.getAddress().equals(node.getAddress()));
    }

    private static String caller() {
        return Parameters.abbreviate(CurrentRequest.get().remotePeer().host()) + ":"
                + CurrentRequest.get().remotePeer().port();
    }

    private static Lab done(LabService lab, LabOutcome outcome) {
        return switch (outcome) {
            case LabOutcome.Done(var state) -> LabViews.of(lab, state);
            case LabOutcome.Rejected(Fault fault, String detail) -> throw new ProblemException(fault, detail);
        };
    }
}
