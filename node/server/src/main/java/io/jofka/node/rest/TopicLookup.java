package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import java.util.Optional;

/**
 * Finds topics by name. A topic just created on another node may not be known here yet, and a client behind a load
 * balancer must not get an error that it does not exist.
 */
public final class TopicLookup {
    private static final int CATCH_UP_MS = 2_000;

    private TopicLookup() {}

    /**
     * If the topic is unknown, waits until this node has all metadata that was committed before the call, which takes
     * one request to the active controller.
     *
     * @throws ProblemException 404 if the topic does not exist, 503 if that cannot be determined now
     */
    public static TopicImage find(MetadataImages images, String name) {
        Optional<TopicImage> known = images.current().topic(name);
        if (known.isPresent()) {
            return known.get();
        }
        boolean current = images.catchUp(CATCH_UP_MS);
        return images.current()
                .topic(name)
                .orElseThrow(() -> current
                        ? new ProblemException(
                                Fault.UNKNOWN_TOPIC_OR_PARTITION,
                                "Topic '" + Parameters.abbreviate(name) + "' does not exist.")
                        : new ProblemException(
                                Fault.METADATA_BEHIND,
                                "This node does not know topic '" + Parameters.abbreviate(name)
                                        + "', and no active controller has confirmed that it does not exist."));
    }
}
