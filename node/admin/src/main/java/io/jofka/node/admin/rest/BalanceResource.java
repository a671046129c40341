package io.jofka.node.admin.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.BalanceSpec;
import io.jofka.api.model.BalanceStatus;
import io.jofka.api.model.TopicPins;
import io.jofka.api.model.TopicPinsPage;
import io.jofka.node.balance.BalancerService;
import io.jofka.node.controller.TopicAdmin.AdminResult;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The balancer's state and mode, and the pinned partitions. */
@Singleton
@Path("/balance")
@Produces(MediaType.APPLICATION_JSON)
public final class BalanceResource {
    private final Platform platform;
    private final BalancerService balancing;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    BalanceResource(Platform platform, BalancerService balancing) {
        this.platform = platform;
        this.balancing = balancing;
    }

    @GET
    public BalanceStatus status() {
        return balancing.status().orElseThrow(() -> {
            return new ProblemException(Fault.NOT_CONTROLLER, "The active controller did not answer.");
        });
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    public Response setMode(BalanceSpec spec, @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        if (!BalanceState.MODES.contains(spec.mode())) {
            throw BodyFields.invalid("/mode", "'mode' must be auto, propose, off or default.");
        }
        return done(platform.metadata().cluster().setBalanceMode(spec.mode(), timeoutMs), timeoutMs);
    }

    @GET
    @Path("/pins")
    public TopicPinsPage pins(
            @QueryParam("limit") @DefaultValue("100") int limit, @QueryParam("pageToken") @Nullable String pageToken) {
        Paging paging = Paging.of(limit, pageToken);
        ClusterImage image = platform.images().current();
        List<TopicPins> all = image.topics().stream()
                .map(topic -> new TopicPins(
                        topic.name(),
                        BalanceState.pins(image, topic.id()).stream().boxed().toList()))
                .filter(pins -> !pins.partitions().isEmpty())
                .toList();
        Paging.Slice<TopicPins> slice = paging.byText(all, TopicPins::topic);
        return new TopicPinsPage(slice.items(), slice.nextPageToken().orElse(null), slice.total());
    }

    @PUT
    @Path("/pins/{topic}")
    public Response pin(
            @PathParam("topic") String name,
            @QueryParam("partition") @Nullable String partitionNumber,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        return setPinned(name, true, partitionNumber, timeoutMs);
    }

    @DELETE
    @Path("/pins/{topic}")
    public Response release(
            @PathParam("topic") String name,
            @QueryParam("partition") @Nullable String partitionNumber,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        return setPinned(name, false, partitionNumber, timeoutMs);
    }

    private Response setPinned(String name, boolean pinned, @Nullable String partitionNumber, int timeoutMs) {
        TopicViews views = new TopicViews(platform);
        TopicImage topic = views.find(name);
        OptionalInt partition = Optional.ofNullable(partitionNumber).stream()
                .mapToInt(number -> views.find(topic, number).partition())
                .findFirst();
        return done(platform.metadata().cluster().pin(topic.name(), partition, pinned, timeoutMs), timeoutMs);
    }

    private Response done(CompletableFuture<AdminResult<String>> change, int timeoutMs) {
        long index = changes.await(change, timeoutMs, "").index();
        return Response.noContent()
                .header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index)
                .build();
    }
}
