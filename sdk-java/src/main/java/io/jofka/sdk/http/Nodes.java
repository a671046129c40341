package io.jofka.sdk.http;

import io.jofka.api.fault.Problem;
import io.jofka.api.model.NodePage;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.runtime.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls to the nodes of a cluster. Every node serves every operation, so a call goes to the node that responded
 * last, and to others if that one fails. Thread-safe; calls block.
 */
public final class Nodes implements AutoCloseable {
    /** Timeout of one attempt, after which a repeatable request goes to another node. */
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(10);

    private static final String MIN_INDEX = "Jofka-Min-Metadata-Index";

    private final Transport transport;
    private final ClusterAddresses addresses;
    private final Duration timeout;

    private final CloseActions closeActions = new CloseActions();

    /** Why no node has responded to the last calls, or accepted their login; null if one has. */
    private volatile @Nullable String outage;

    private volatile boolean closed;

    /**
     * @param bootstrap at least one address, without a trailing slash
     * @param timeout for requests that have none
     */
    public Nodes(Transport transport, List<URI> bootstrap, Duration timeout) {
        this.timeout = timeout;
        this.transport = transport;
        this.addresses =
                new ClusterAddresses(transport, bootstrap, Threads.virtualExecutor("jofka-probe"), System::nanoTime);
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
        return callWhile(request, () -> true);
    }

    /** Like {@link #call}, but makes no further attempt once the caller has no use for one. */
    public HttpResponse callWhile(HttpRequest request, BooleanSupplier isWanted) {
        return call(request, transport::exchange, response -> response, _ -> false, isWanted);
    }

    /** Like {@link #call}, but also returns the error responses that the caller expects. */
    public HttpResponse call(HttpRequest request, Predicate<Problem> isExpected) {
        return call(request, transport::exchange, response -> response, isExpected, () -> true);
    }

    /** Like {@link #call}, but returns the body as a stream, which the caller must close. */
    public InputStream open(HttpRequest request) {
        return call(request, transport::open, Transport.Streamed::response, _ -> false, () -> true).stream();
    }

    private interface ResponseExtractor<T> {
        HttpResponse of(T exchanged);
    }

    private <T> T call(
            HttpRequest request,
            Exchange<T> exchange,
            ResponseExtractor<T> answered,
            Predicate<Problem> isExpected,
            BooleanSupplier isWanted) {
        Duration longest = request.timeout().isZero() ? timeout : request.timeout();
        long end = System.nanoTime() + longest.toNanos();
        Backoff backoff = new Backoff();
        int failedInARow = 0;
        boolean isPerhapsDone = false;
        while (true) {
            URI node = addresses.any();
            JofkaException failure;
            long pause;
            try {
                T exchanged = exchange.with(node, attempt(request, end));
                HttpResponse response = answered.of(exchanged);
                accept(node, response, exchanged);
                noteOutage(response);
                if (response.isOk() || isExpected.test(response.problem())) {
                    return exchanged;
                }
                ProblemException rejected = new ProblemException(response.problem(), isPerhapsDone);
                if (!response.hasLoginEnded() && !isTemporary(rejected, request)) {
                    throw rejected;
                }
                failure = rejected;
                addresses.skip(node);
                pause = Math.max(
                        backoff.nextNanos(), TimeUnit.SECONDS.toNanos(Math.min(2, response.number("Retry-After"))));
            } catch (IOException e) {
                addresses.onNoResponse(node);
                failure = withoutResponse(node, request, e, isPerhapsDone);
                if (!(e instanceof NotSent) && !request.repeatable()) {
                    throw failure;
                }
                int usable = addresses.usable().size();
                outage = ++failedInARow >= usable ? failure.getMessage() : outage;
                pause = failedInARow % usable == 0 ? backoff.nextNanos() : 0;
            } catch (InterruptedException e) {
                throw interrupted(request);
            }
            isPerhapsDone |= failure.isOutcomeUnknown() && !request.method().equals("GET");
            pause(pause, isWanted.getAsBoolean() ? end : System.nanoTime(), failure, request);
        }
    }

    private void accept(URI node, HttpResponse response, Object exchanged) throws IOException {
        try {
            addresses.onResponse(node, response);
        } catch (IOException foreign) {
            if (exchanged instanceof Transport.Streamed streamed) {
                streamed.stream().close();
            }
            throw foreign;
        }
    }

    /** A limit on requests or on failed logins says nothing about an outage, and neither begins nor ends one. */
    private void noteOutage(HttpResponse response) {
        if (response.status() == 401) {
            outage = "The login is rejected. " + response.problem().detail();
        } else if (response.status() != 429) {
            outage = response.status() != 413 && response.isOfGateway()
                    ? "A gateway responds with status " + response.status() + " instead of a node."
                    : null;
        }
    }

    private static JofkaException withoutResponse(URI node, HttpRequest request, IOException e, boolean isPerhapsDone) {
        if (!(e instanceof NotSent)) {
            return new UnknownOutcomeException(
                    node + " did not respond to " + request.method() + " " + request.path(),
                    e,
                    request.method().equals("GET"));
        }
        String detail = "No node is reachable. Last error: " + e.getMessage() + ".";
        return isPerhapsDone
                ? new UnknownOutcomeException("A request got no response. " + detail, e)
                : new UnreachableException(detail, e);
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
        long index = addresses.metadataIndex();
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

    /** Sends a request to this node, or to one that forwards it. */
    public HttpResponse exchange(int node, HttpRequest request) throws IOException, InterruptedException {
        URI address = addresses.of(node);
        try {
            HttpResponse response = transport.exchange(address, request);
            addresses.onResponse(address, response);
            return response;
        } catch (IOException e) {
            addresses.onNoResponse(address);
            throw e;
        }
    }

    /** Looks up the nodes of the cluster and the addresses that they advertise. */
    public void discoverNodes() {
        addresses.setNodes(call(HttpRequest.get("/api/v1/nodes?limit=1000"))
                .as(NodePage.class)
                .items());
    }

    /** Says why if no node has responded to the latest attempts of {@link #call}, or accepted their login. */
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
