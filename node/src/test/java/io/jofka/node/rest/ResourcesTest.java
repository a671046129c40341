package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.greaterThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.rest.resource.DeclaredParameters;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.glassfish.jersey.CommonProperties;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ResourceConfig;
import org.junit.jupiter.api.Test;

/** The resources and the document know the same operations. */
class ResourcesTest {
    private static final Set<String> ROOTS = Set.of("topics", "nodes", "raft", "reassignments", "balance", "groups");

    /** Below the same roots, served by the data path. */
    private static final Set<String> DATA = Set.of(
            "GET /api/v1/topics/{topic}/offsets",
            "POST /api/v1/topics/{topic}/schemas/encode",
            "POST /api/v1/topics/{topic}/schemas/decode",
            "PUT /api/v1/groups/{group}/members/{member}",
            "DELETE /api/v1/groups/{group}/members/{member}");

    private static final Set<String> DATA_ENDS = Set.of(
            "records",
            "latest",
            "schemas",
            "raw",
            "copy",
            "file",
            "batches",
            "truncate",
            "poll",
            "heartbeat",
            "commit",
            "seek");

    @Test
    void everyResourceMethodIsInTheDocumentAndTheOtherWayRound() {
        Set<String> ofResources = WholeRestNode.BEANS.stream()
                .flatMap(resource -> Arrays.stream(resource.getDeclaredMethods()))
                .filter(method -> Arrays.stream(method.getAnnotations())
                        .anyMatch(one -> one.annotationType().isAnnotationPresent(HttpMethod.class)))
                .map(DeclaredParameters::operationOf)
                .filter(o -> ROOTS.contains(o.path().split("/", -1)[3]))
                .map(o -> o.method() + " " + o.path())
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> ofDocument = OpenApiContract.get().operations().stream()
                .filter(ResourcesTest::isAdmin)
                .map(o -> o.method() + " " + o.path())
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(ofResources, equalTo(ofDocument));
        assertThat(ofResources.size(), greaterThan(15));
    }

    @Test
    void aResourceThatDisagreesWithTheDocumentIsNotServed() {
        Map.of(
                        Undocumented.class,
                        "has no operation GET /api/v1/nothing",
                        OtherParameters.class,
                        "but [size]",
                        OtherDefault.class,
                        "default 100 in openapi.yaml, but 5")
                .forEach((resource, message) -> assertThat(
                        assertThrows(
                                        IllegalStateException.class,
                                        () -> new ApplicationHandler(new ResourceConfig(resource)
                                                .property(CommonProperties.METAINF_SERVICES_LOOKUP_DISABLE, true)
                                                .register(new DeclaredParameters())))
                                .getMessage(),
                        containsString(message)));
    }

    @Path("/nothing")
    public static final class Undocumented {
        @GET
        public String get() {
            return "";
        }
    }

    @Path("/nodes")
    public static final class OtherParameters {
        @GET
        public int get(@QueryParam("size") int size) {
            return size;
        }
    }

    @Path("/nodes")
    public static final class OtherDefault {
        @GET
        public int get(@QueryParam("limit") @DefaultValue("5") int limit) {
            return limit;
        }
    }

    private static boolean isAdmin(OpenApiContract.Operation operation) {
        String[] segments = operation.path().split("/", -1);
        return !operation.planned()
                && segments.length > 3
                && ROOTS.contains(segments[3])
                && !DATA.contains(operation.method() + " " + operation.path())
                && !DATA_ENDS.contains(segments[segments.length - 1]);
    }
}
