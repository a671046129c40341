package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A link and the state of its topics.
 *
 * @param errors what keeps the link from copying now
 * @param notes what the link does not carry, or what will behave differently
 * @param finished whether a promotion has left no copy, so that it only watches the source
 * @param changes what its creation changes, or would change
 * @param findings the errors and notes, with their codes
 */
public record LinkInfo(
        LinkSpec spec,
        String sourceClusterId,
        boolean paused,
        List<LinkedTopic> topics,
        List<String> errors,
        List<String> notes,
        @Nullable Boolean finished,
        @Nullable List<String> changes,
        @Nullable List<Finding> findings) {
    /** Without changes and findings. */
    public LinkInfo(
            LinkSpec spec,
            String sourceClusterId,
            boolean paused,
            List<LinkedTopic> topics,
            List<String> errors,
            List<String> notes) {
        this(spec, sourceClusterId, paused, topics, errors, notes, null, null, null);
    }
}
