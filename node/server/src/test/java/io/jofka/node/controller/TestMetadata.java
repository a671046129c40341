package io.jofka.node.controller;

import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.EffectiveConfigs;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Metadata services of which a test has only some. The others fail when they are used. */
public final class TestMetadata {
    private TestMetadata() {}

    /** A service of which a test needs only the methods with these names. Each gets its arguments. */
    public static <T> T partial(Class<T> service, Map<String, Function<Object[], Object>> methods) {
        return service.cast(Proxy.newProxyInstance(
                service.getClassLoader(),
                new Class<?>[] {service},
                (_, method, arguments) -> methods.getOrDefault(method.getName(), _ -> {
                            throw new AssertionError("the test has no " + method);
                        })
                        .apply(arguments)));
    }

    public static MetadataServices of(int node, MetadataImages images, TopicAdmin topics) {
        return of(
                node, images, topics, unused(ClusterAdmin.class), unused(QuorumAdmin.class), unused(AccessAdmin.class));
    }

    public static MetadataServices of(
            int node,
            MetadataImages images,
            TopicAdmin topics,
            ClusterAdmin cluster,
            QuorumAdmin quorum,
            AccessAdmin access) {
        return new MetadataServices(
                images,
                new EffectiveConfigs(node, Map.of()),
                topics,
                cluster,
                quorum,
                access,
                // accepts changes of tables, and keeps none
                (_, _, _, _) -> CompletableFuture.completedFuture(
                        new TopicAdmin.AdminResult<>(0, List.of(new Outcome.Ok<>(0L)))),
                unused(RemoteCommits.class),
                unused(RestoreSteps.class),
                new MetadataHistory());
    }

    public static <T> T unused(Class<T> service) {
        return partial(service, Map.of());
    }
}
