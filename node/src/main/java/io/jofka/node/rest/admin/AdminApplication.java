package io.jofka.node.rest.admin;

import io.jofka.node.rest.OpenApiContract;
import io.jofka.node.rest.RequestIds;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.config.PropertyOrderStrategy;
import jakarta.ws.rs.ext.ContextResolver;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;

/**
 * The administrative resources as one JAX-RS application. It is built from instances rather than by container
 * injection, so several nodes can run in one process.
 */
public final class AdminApplication {
    private AdminApplication() {}

    /** JSON as the API contract defines it: null members are omitted, and members are sorted by name. */
    public static Jsonb jsonb() {
        return JsonbBuilder.create(new JsonbConfig()
                .withNullValues(false)
                .withPropertyOrderStrategy(PropertyOrderStrategy.LEXICOGRAPHICAL));
    }

    /** Creates the application, to be served under {@code /api/v1}. */
    public static ResourceConfig create(
            AdminServices services,
            OpenApiContract contract,
            RequestIds requestIds,
            Jsonb jsonb,
            SessionResource session) {
        BodyReader bodies = new BodyReader(services.node().config());
        return new ResourceConfig()
                .property(ServerProperties.WADL_FEATURE_DISABLE, true)
                .property(CommonProperties.METAINF_SERVICES_LOOKUP_DISABLE, true)
                .property(ServerProperties.LOCATION_HEADER_RELATIVE_URI_RESOLUTION_DISABLED, true)
                .register(new TopicsResource(services))
                .register(new TopicConfigsResource(services))
                .register(new PartitionsResource(services))
                .register(new ElectionsResource(services))
                .register(new DamageResource(services))
                .register(new ReassignmentsResource(services))
                .register(new GroupsResource(services))
                .register(new GroupOffsetsResource(services))
                .register(new TransactionsResource(services))
                .register(new TransactionResource(services, bodies))
                .register(new StreamsResource(services))
                .register(new NodesResource(services))
                .register(new RaftResource(services))
                .register(new UsersResource(services))
                .register(session)
                .register(new AclsResource(services))
                .register(new QuotasResource(services))
                .register(new DenialsResource(services))
                .register(new LabResource(services, bodies))
                .register(new DemoResource(services, bodies))
                .register(bodies)
                .register(new FaultMapper(services.problems(), requestIds, contract))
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
