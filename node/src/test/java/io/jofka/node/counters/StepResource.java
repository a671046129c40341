package io.jofka.node.counters;

import com.google.protobuf.ByteString;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Map;
import java.util.Optional;

/** Sets what an increment adds to a counter. */
@Singleton
@Path("/counters/{counter}/step")
public final class StepResource {
    private final Platform platform;

    /** The body of a request. */
    public record Step(long step) {}

    @Inject
    StepResource(Platform platform) {
        this.platform = platform;
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    public void set(@PathParam("counter") String name, Step body) {
        long revision = platform.images().current().table(Counters.STEPS).revision();
        Map<String, Optional<ByteString>> row =
                Map.of(name, Optional.of(ByteString.copyFromUtf8(Long.toString(body.step()))));
        new MetadataChanges()
                .await(
                        platform.metadata().tables().change(Counters.STEPS, revision, row, Counters.TIMEOUT_MS),
                        Counters.TIMEOUT_MS,
                        "");
    }
}
