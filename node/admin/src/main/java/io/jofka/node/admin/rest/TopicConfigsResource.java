package io.jofka.node.admin.rest;

import io.jofka.api.model.ConfigEntry;
import io.jofka.api.model.ConfigPage;
import io.jofka.api.model.ConfigPatch;
import io.jofka.api.model.RetentionEffect;
import io.jofka.api.model.TopicPatch;
import io.jofka.node.metadata.EffectiveConfig;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.MetadataIndexFilter;
import io.jofka.node.rest.resource.MetadataChanges;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PATCH;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Configurations of a topic: effective values and changes. */
@Singleton
@Path("/topics/{topic}/configs")
@Produces(MediaType.APPLICATION_JSON)
public final class TopicConfigsResource {
    private final Platform platform;
    private final TopicViews views;
    private final MetadataChanges changes = new MetadataChanges();

    @Inject
    TopicConfigsResource(Platform platform) {
        this.platform = platform;
        this.views = new TopicViews(platform);
    }

    @GET
    public Response list(@PathParam("topic") String name) {
        return response(views.find(name)).build();
    }

    @PATCH
    @Consumes({MediaType.APPLICATION_JSON, TopicsResource.MERGE_PATCH})
    public Response update(
            @PathParam("topic") String name,
            ConfigPatch patch,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @QueryParam("dryRun") @DefaultValue("false") boolean dryRun,
            @QueryParam("timeoutMs") @DefaultValue("15000") int timeoutMs) {
        TopicImage topic = views.find(name);
        Optional<Long> expected = TopicVersions.expected(ifMatch, topic);
        TopicPatch asTopic = new TopicPatch(null, patch.configs());
        TopicChange change =
                new TopicChange(platform.metadata().topics(), changes, topic, asTopic, expected, timeoutMs);
        if (dryRun) {
            change.check();
            RetentionEffect effect = RetentionPreview.ofTopic(platform, topic, patch.configs());
            return response(topic).entity(page(topic).withEffect(effect)).build();
        }
        long index = change.apply();
        Response.ResponseBuilder response = response(views.find(name));
        if (index >= 0) {
            response.header(MetadataIndexFilter.METADATA_INDEX.defaultCase(), index);
        }
        return response.build();
    }

    private Response.ResponseBuilder response(TopicImage topic) {
        return Response.ok(page(topic)).header(HttpHeaders.ETAG, TopicVersions.tag(topic));
    }

    private ConfigPage page(TopicImage topic) {
        List<ConfigEntry> entries = TopicViews.configs(
                platform.metadata().configs().topic(platform.images().current(), topic), EffectiveConfig.Source.TOPIC);
        return new ConfigPage(entries, null, entries.size(), null);
    }
}
