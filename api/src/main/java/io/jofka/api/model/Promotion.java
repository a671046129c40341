package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a promotion.
 *
 * @param obstacles what a promotion would wait for; only a dry run has any
 * @param notes what does not move, or is lost
 * @param changes what it has changed, or would change
 * @param findings the obstacles and notes, with their codes
 */
public record Promotion(
        List<LinkedTopic> topics,
        List<String> obstacles,
        List<String> notes,
        @Nullable List<String> changes,
        @Nullable List<Finding> findings) {
    /** Without changes and findings. */
    public Promotion(List<LinkedTopic> topics, List<String> obstacles, List<String> notes) {
        this(topics, obstacles, notes, null, null);
    }
}
