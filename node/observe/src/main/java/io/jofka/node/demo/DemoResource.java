package io.jofka.node.demo;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.DemoLoad;
import io.jofka.api.model.DemoLoadPage;
import io.jofka.api.model.DemoSpec;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.BodyReader;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.util.List;

/** Built-in producers and consumers. */
@Singleton
@Path("/demo")
@Produces(MediaType.APPLICATION_JSON)
public final class DemoResource {
    private static final String NAME = "demo";
    private static final int RETRY_SECONDS = 10;

    private final DemoLoads loads;
    private final BodyReader bodies = new BodyReader();

    @Inject
    DemoResource(DemoLoads loads) {
        this.loads = loads;
    }

    @GET
    public DemoLoadPage list() {
        List<DemoLoad> all = loads.all();
        return new DemoLoadPage(all, all.size());
    }

    @POST
    @Consumes(MediaType.APPLICATION_JSON)
    public Response start(InputStream body) {
        DemoSpec given = bodies.readOptional(DemoSpec.class, body).orElse(EMPTY);
        return switch (loads.start(plan(given), CallerAccess.current().delegationHeader())) {
            case DemoLoads.Outcome.Started(DemoLoad load) ->
                Response.status(Response.Status.CREATED)
                        .header(HttpHeaders.LOCATION, "/api/v1/demo/" + load.id())
                        .entity(load)
                        .build();
            case DemoLoads.Outcome.Typed _ ->
                throw BodyFields.invalid(
                        "/topic", "The topic requires a schema, but the records of a demo load have none.");
            case DemoLoads.Outcome.Full _ ->
                throw new ProblemException(Problem.of(
                                Fault.TOO_MANY_REQUESTS,
                                "This node already runs " + DemoLoads.MAX_RUNNING
                                        + " demo loads; stop one of them first.")
                        .retryAfter(RETRY_SECONDS));
            case DemoLoads.Outcome.Rejected(String code, String detail) ->
                throw new ProblemException(
                        Fault.named(code).orElse(Fault.OVERLOADED),
                        "The topic of the demo load cannot be created. " + detail);
        };
    }

    private static final DemoSpec EMPTY = new DemoSpec(null, null, null, null, null, null, null, null, null);

    private static DemoPlan plan(DemoSpec given) {
        String topic = given.topic() == null ? NAME : given.topic();
        String group = given.group() == null ? NAME : given.group();
        if (!topic.matches("[a-zA-Z0-9._-]{1,249}")) {
            throw BodyFields.invalid("/topic", "'" + Parameters.abbreviate(topic) + "' is not a valid topic name.");
        }
        if (group.isEmpty() || group.length() > GroupCalls.MAX_NAME) {
            throw BodyFields.invalid("/group", "The group id must have 1 to " + GroupCalls.MAX_NAME + " characters.");
        }
        return new DemoPlan(
                topic,
                BodyFields.integer("partitions", given.partitions(), 1, 100, 6),
                BodyFields.integer("recordsPerSecond", given.recordsPerSecond(), 1, 20_000, 100),
                BodyFields.integer("valueBytes", given.valueBytes(), 50, 100_000, 200),
                BodyFields.integer("keys", given.keys(), 0, 1_000_000, 100),
                BodyFields.integer("producers", given.producers(), 1, 10, 2),
                BodyFields.integer("consumers", given.consumers(), 0, 10, 2),
                group,
                BodyFields.integer("ttlSeconds", given.ttlSeconds(), 1, 3_600, 600));
    }

    @GET
    @Path("/{load}")
    public DemoLoad get(@PathParam("load") String id) {
        return loads.all().stream()
                .filter(load -> load.id().equals(id))
                .findFirst()
                .orElseThrow(() -> unknown(id));
    }

    @DELETE
    @Path("/{load}")
    public DemoLoad stop(@PathParam("load") String id) {
        return loads.stop(id).orElseThrow(() -> unknown(id));
    }

    private static ProblemException unknown(String id) {
        return new ProblemException(Fault.NOT_FOUND, "Demo load '" + Parameters.abbreviate(id) + "' does not exist.");
    }
}
