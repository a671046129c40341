package io.jofka.node.rest;

import io.jofka.api.model.GroupFigures;
import io.jofka.api.model.LagSample;
import io.jofka.api.model.TopicFigures;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import java.util.List;

/**
 * Measurements of the last few seconds from all nodes, as far as they have reached this node. Unknown values are
 * omitted. Thread-safe; never blocks or contacts another node.
 */
public interface ClusterMetrics {
    TopicFigures topic(ClusterImage image, TopicImage topic);

    GroupFigures group(String name);

    /** Lag of the group over the last minutes, oldest sample first. */
    List<LagSample> lags(String group);
}
