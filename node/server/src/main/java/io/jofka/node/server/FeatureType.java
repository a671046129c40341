package io.jofka.node.server;

import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.settings.Setting;
import java.util.List;
import java.util.function.Function;

/**
 * A feature that every node has.
 *
 * @param settings its keys, which are validated and documented like the platform's
 * @param beans its JAX-RS resources, its MicroProfile Health checks, and the other beans that those inject
 * @param rules what it adds to the decisions of the controller, which exists before the feature does
 * @param create builds it before the ports open, and registers what it serves
 */
public record FeatureType(
        List<Setting> settings,
        List<Class<?>> beans,
        FeatureRules rules,
        Function<FeatureContext, NodeFeature> create) {
    public FeatureType(List<Setting> settings, List<Class<?>> beans, Function<FeatureContext, NodeFeature> create) {
        this(settings, beans, FeatureRules.NONE, create);
    }
}
