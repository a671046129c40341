package io.helidon.microprofile.openapi;

import io.helidon.config.Config;
import io.helidon.config.ConfigSources;
import io.helidon.openapi.OpenApiFeature;
import java.util.Map;
import org.eclipse.microprofile.config.ConfigProvider;

/** MicroProfile OpenAPI with a model that is built for its first request. Helidon's extension builds it at every start, which takes a seventh of that time. */
public final class LazyOpenApi {
    private LazyOpenApi() {}

    public static OpenApiFeature feature() {
        // CorsFilter decides for all paths
        return OpenApiFeature.builder()
                .config(Config.just(ConfigSources.create(Map.of("cors.enabled", "false"))))
                .manager(new MpOpenApiManager(ConfigProvider.getConfig()))
                .build();
    }
}
