package io.jofka.api.model;

import java.util.List;

/**
 * The result of a promotion.
 *
 * @param changes what it has changed, or would change
 * @param findings errors, which only a dry run has, say what a promotion would wait for; notes say what does not move, or is lost
 */
public record Promotion(List<LinkedTopic> topics, List<String> changes, List<Finding> findings) {}
