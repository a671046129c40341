package io.jofka.api.model;

import java.util.List;

/**
 * The result of a promotion.
 *
 * @param obstacles what a promotion would wait for; only a dry run has any
 * @param notes what does not move, or is lost
 */
public record Promotion(List<LinkedTopic> topics, List<String> obstacles, List<String> notes) {}
