package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import java.util.Optional;

/**
 * Holds a request with {@code Jofka-Min-Metadata-Index} until this node has reached that index, so that clients read
 * their own writes on every node. Thread-safe.
 */
public final class MetadataIndexFilter implements Filter {
    public static final HeaderName MIN_METADATA_INDEX = HeaderNames.create("Jofka-Min-Metadata-Index");
    public static final HeaderName METADATA_INDEX = HeaderNames.create("Jofka-Metadata-Index");

    private final MetadataImages images;
    private final ProblemWriter problems;
    private final int waitMs;

    /** @param waitMs maximum time a request may wait, 0 to 60,000 */
    public MetadataIndexFilter(MetadataImages images, ProblemWriter problems, int waitMs) {
        this.images = images;
        this.problems = problems;
        this.waitMs = waitMs;
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        Optional<String> minIndex = request.headers().first(MIN_METADATA_INDEX);
        if (minIndex.isEmpty()) {
            chain.proceed();
            return;
        }
        try {
            long index = Parameters.integer(
                    "Jofka-Min-Metadata-Index", minIndex.get().strip(), 0, Long.MAX_VALUE);
            if (images.current().index() >= index || images.await(index, waitMs)) {
                chain.proceed();
                return;
            }
            String detail = "The request requires metadata index " + index + "; this node is at "
                    + images.current().index() + ".";
            problems.reject(request, response, Problem.of(Fault.METADATA_BEHIND, detail));
        } catch (ProblemException rejection) {
            problems.reject(
                    request,
                    response,
                    Problem.of(Fault.INVALID_PARAMETER, rejection.problem().detail()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problems.reject(request, response, Problem.of(Fault.SHUTTING_DOWN));
        }
    }
}
