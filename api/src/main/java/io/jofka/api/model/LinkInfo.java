package io.jofka.api.model;

import java.util.List;

/**
 * A link and the state of its topics.
 *
 * @param finished whether a promotion has left no copy, so that it only watches the source
 * @param changes what its creation changes, or would change
 * @param findings errors keep the link from copying; notes say what it does not carry, or what will behave differently
 */
public record LinkInfo(
        LinkSpec spec,
        String sourceClusterId,
        boolean paused,
        List<LinkedTopic> topics,
        boolean finished,
        List<String> changes,
        List<Finding> findings) {}
