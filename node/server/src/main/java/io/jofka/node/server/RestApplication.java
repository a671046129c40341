package io.jofka.node.server;

import io.jofka.node.rest.Disconnects;
import io.jofka.node.rest.resource.BodyReader;
import io.jofka.node.rest.resource.DeclaredParameters;
import io.jofka.node.rest.resource.FaultMapper;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.PropertyOrderStrategy;
import jakarta.ws.rs.ext.ContextResolver;
import java.util.List;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;

/** The resource beans of all features as one JAX-RS application. */
public final class RestApplication {
    private RestApplication() {}

    /** JSON as the API contract defines it: null members are omitted, and members are sorted by name. */
    public static Jsonb jsonb() {
        return JsonbBuilder.create(new JsonbConfig()
                .withNullValues(false)
                .withPropertyOrderStrategy(PropertyOrderStrategy.LEXICOGRAPHICAL));
    }

    /** Creates the application, to be served under {@code /api/v1}. */
    static ResourceConfig create(List<Object> resources, FaultMapper faults, Jsonb jsonb) {
        Disconnects.filterJersey();
        return new ResourceConfig()
                .property(ServerProperties.WADL_FEATURE_DISABLE, true)
                .property(CommonProperties.METAINF_SERVICES_LOOKUP_DISABLE, true)
                .property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true)
                .registerInstances(resources.toArray())
                .register(new BodyReader())
                .register(new DeclaredParameters())
                .register(faults)
                .register(new JsonbOf(jsonb));
    }

    /** Gives the shared JSON-B instance to the provider that writes responses. */
    private static final class JsonbOf implements ContextResolver<Jsonb> {
        private final Jsonb jsonb;

        JsonbOf(Jsonb jsonb) {
            this.jsonb = jsonb;
        }

        @Override
        public Jsonb getContext(Class<?> type) {
            return jsonb;
        }
    }
}
