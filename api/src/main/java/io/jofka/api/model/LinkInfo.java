package io.jofka.api.model;

import java.util.List;

/**
 * A link and the state of its topics.
 *
 * @param errors what keeps the link from copying now
 * @param notes what the link does not carry, or what will behave differently
 */
public record LinkInfo(
        LinkSpec spec,
        String sourceClusterId,
        boolean paused,
        List<LinkedTopic> topics,
        List<String> errors,
        List<String> notes) {}
