package io.jofka.node.kafka.handler;

import io.jofka.node.access.ResourceType;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.metadata.TopicImage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Authorizes access to topics that requests name, or identify by id. */
public final class TopicAccess {
    private TopicAccess() {}

    /**
     * Whether the client may use a topic in a request. Ids that do not exist give nothing away, so they are not denied.
     *
     * @param name as in the request; empty or null if the topic is identified by id
     */
    public static boolean permits(RequestContext call, Optional<TopicImage> known, @Nullable String name) {
        String asked = known.map(TopicImage::name).orElse(name == null ? "" : name);
        return asked.isEmpty() || call.permits(ResourceType.TOPIC, asked);
    }
}
