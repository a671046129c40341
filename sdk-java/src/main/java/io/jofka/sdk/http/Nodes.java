package io.jofka.sdk.http;

import io.jofka.api.fault.Problem;
import io.jofka.api.model.Endpoint;
import io.jofka.api.model.Node;
import io.jofka.api.model.NodePage;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the nodes of a cluster. Every node serves every operation, so a call goes to the node that responded
 * last, and to others if that one fails. Thread-safe; calls block.
 */
public final class Nodes implements AutoCloseable {
    /** Timeout of one attempt, after which a repeatable request goes to another node. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    /** How long to avoid a node that did not respond. */
    private static final long AVOID_FAILED_NANOS = Duration.ofSeconds(1).toNanos();

    private static final String MIN_INDEX = "Jofka-Min-Metadata-Index";

    private final Transport transport;
    private final List<URI> bootstrap;
    private final Duration timeout;
    private final AtomicLong metadataIndex = new AtomicLong();
    /** When each address last failed to respond. */
    private final Map<URI, Long> failedNanos = new ConcurrentHashMap<>();

    private final CloseActions closeActions = new CloseActions();

    private volatile Map<Integer, URI> addressById = Map.of();
    private volatile List<URI> all;
    /** Index in {@code all} of the node to try next. */
    private volatile int nextIndex;

    /** Why no node has responded to the last calls; null if one has. */
    private volatile @Nullable String outage;

    private volatile boolean closed;

    /**
     * @param bootstrap at least one address, without a trailing slash
     * @param timeout for requests that have none
     */
    public Nodes(Transport transport, List<URI> bootstrap, Duration timeout) {
        this.timeout = timeout;
        this.transport = transport;
        this.bootstrap = List.copyOf(bootstrap);
        this.all = this.bootstrap;
    }

    /** A way to send a request to a node. */
    private interface Exchange<T> {
        T with(URI node, HttpRequest request) throws IOException, InterruptedException;
    }

    /**
     * Returns the successful response of any node. Retries after connection failures and temporary problems, until the
     * timeout of the request.
     *
     * @throws JofkaException if there is no successful response
     */
    public HttpResponse call(HttpRequest request) {
        return call(request, transport::exchange, response -> response, problem -> false);
    }

    /** Like {@link #call}, but also returns the error responses that the caller expects. */
    public HttpResponse call(HttpRequest request, Predicate<Problem> isExpected) {
        return call(request, transport::exchange, response -> response, isExpected);
    }

    /** Like {@link #call}, but returns the body as a stream, which the caller must close. */
    public InputStream open(HttpRequest request) {
        return call(request, transport::open, Transport.Streamed::response, problem -> false).stream();
    }

    private interface ResponseExtractor<T> {
        HttpResponse of(T exchanged);
    }

    private <T> T call(
            HttpRequest request, Exchange<T> exchange, ResponseExtractor<T> answered, Predicate<Problem> isExpected) {
        Duration longest = request.timeout().isZero() ? timeout : request.timeout();
        long end = System.nanoTime() + longest.toNanos();
        Backoff backoff = new Backoff();
        int failedInARow = 0;
        boolean isPerhapsDone = false;
        while (true) {
            List<URI> nodes = all;
            int index = nextIndex;
            URI node = nodes.get(Math.floorMod(index, nodes.size()));
            JofkaException failure;
            long pause = 0;
            try {
                T exchanged = exchange.with(node, attempt(request, end));
                HttpResponse response = answered.of(exchanged);
                outage = null;
                if (response.isOk() || isExpected.test(response.problem())) {
                    noteIndex(response);
                    return exchanged;
                }
                ProblemException rejected = new ProblemException(response.problem(), isPerhapsDone);
                if (!isTemporary(rejected, request)) {
                    throw rejected;
                }
                failure = rejected;
                nextIndex = index + 1;
                pause = Math.max(
                        backoff.nextNanos(), TimeUnit.SECONDS.toNanos(Math.min(2, response.number("Retry-After"))));
            } catch (NotSent e) {
                String detail = "No node is reachable. Last error: " + e.getMessage() + ".";
                failure = isPerhapsDone
                        ? new UnknownOutcomeException("A request got no response. " + detail, e)
                        : new UnreachableException(detail, e);
                nextIndex = index + 1;
                pause = ++failedInARow % nodes.size() == 0 ? backoff.nextNanos() : 0;
            } catch (IOException e) {
                failure = new UnknownOutcomeException(
                        node + " did not respond to " + request.method() + " " + request.path(), e);
                nextIndex = index + 1;
                if (!request.repeatable()) {
                    throw failure;
                }
                pause = ++failedInARow % nodes.size() == 0 ? backoff.nextNanos() : 0;
            } catch (InterruptedException e) {
                throw interrupted(request);
            }
            if (failedInARow >= nodes.size() && !(failure instanceof ProblemException)) {
                outage = failure.getMessage();
            }
            isPerhapsDone |= failure.isOutcomeUnknown() && !request.method().equals("GET");
            pause(pause, end, failure, request);
        }
    }

    private static boolean isTemporary(ProblemException rejected, HttpRequest request) {
        int status = rejected.problem().status();
        return rejected.isRetriable()
                && (status == 503 || status == 429 || status == 504)
                && (!rejected.isOutcomeUnknown() || request.repeatable());
    }

    private HttpRequest attempt(HttpRequest request, long end) {
        Duration left = Duration.ofNanos(Math.max(1_000_000, end - System.nanoTime()));
        HttpRequest attempt =
                request.timeout(request.repeatable() && left.compareTo(ATTEMPT_TIMEOUT) > 0 ? ATTEMPT_TIMEOUT : left);
        long index = metadataIndex.get();
        return index > 0 ? attempt.header(MIN_INDEX, Long.toString(index)) : attempt;
    }

    private void pause(long nanos, long end, JofkaException failure, HttpRequest request) {
        if (closed || System.nanoTime() + nanos - end >= 0) {
            throw failure;
        }
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            throw interrupted(request);
        }
    }

    private static UnknownOutcomeException interrupted(HttpRequest request) {
        Thread.currentThread().interrupt();
        return new UnknownOutcomeException("Interrupted during " + request.method() + " " + request.path(), null);
    }

    private void noteIndex(HttpResponse response) {
        long index = response.number("Jofka-Metadata-Index");
        if (index > 0) {
            metadataIndex.accumulateAndGet(index, Math::max);
        }
    }

    /** Sends a request to this node, or to another if its address is unknown or has just failed to respond. */
    public HttpResponse exchange(int node, HttpRequest request) throws IOException, InterruptedException {
        int index = nextIndex;
        URI address = addressById.get(node);
        if (address == null || hasJustFailed(address)) {
            List<URI> nodes = all;
            address = nodes.get(Math.floorMod(index, nodes.size()));
        }
        try {
            return transport.exchange(address, request);
        } catch (IOException e) {
            failedNanos.put(address, System.nanoTime());
            nextIndex = index + 1;
            throw e;
        }
    }

    private boolean hasJustFailed(URI address) {
        Long since = failedNanos.get(address);
        return since != null && System.nanoTime() - since < AVOID_FAILED_NANOS;
    }

    /** Looks up the nodes of the cluster and their REST addresses. */
    public void discoverNodes() {
        Map<Integer, URI> byId = new HashMap<>();
        String scheme = bootstrap.get(0).getScheme();
        for (Node node : call(HttpRequest.get("/api/v1/nodes?limit=1000"))
                .as(NodePage.class)
                .items()) {
            for (Endpoint endpoint : node.endpoints()) {
                if (endpoint.listener().equals("rest") && !node.fenced()) {
                    address(scheme, endpoint).ifPresent(address -> byId.put(node.id(), address));
                }
            }
        }
        Set<URI> addresses = new LinkedHashSet<>(bootstrap);
        addresses.addAll(byId.values());
        addressById = Map.copyOf(byId);
        all = List.copyOf(new ArrayList<>(addresses));
    }

    /**
     * Returns empty if the host is not valid in a URI, for example because of an underscore. Other nodes then forward
     * the requests for that node.
     */
    private static Optional<URI> address(String scheme, Endpoint endpoint) {
        String host = endpoint.host();
        String written = host.indexOf(':') >= 0 && !host.startsWith("[") ? "[" + host + "]" : host;
        try {
            return Optional.of(new URI(scheme + "://" + written + ":" + endpoint.port()))
                    .filter(address -> address.getHost() != null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Says why if no node has responded to the latest attempts of {@link #call}. */
    public Optional<String> outage() {
        return Optional.ofNullable(outage);
    }

    public boolean isClosed() {
        return closed;
    }

    public CloseActions closeActions() {
        return closeActions;
    }

    @Override
    public void close() {
        try {
            closeActions.run();
        } finally {
            closed = true;
            transport.close();
        }
    }
}
