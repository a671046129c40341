package io.jofka.node.server;

import io.jofka.node.settings.Setting;
import java.util.List;
import java.util.function.Function;

/**
 * A feature that every node has.
 *
 * @param settings its keys, which are validated and documented like the platform's
 * @param beans its JAX-RS resources, its MicroProfile Health checks, and the other beans that those inject
 * @param create builds it before the ports open, and registers what it serves
 */
public record FeatureType(List<Setting> settings, List<Class<?>> beans, Function<FeatureContext, NodeFeature> create) {}
