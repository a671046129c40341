package io.jofka.node.rest;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.Filter;
import io.helidon.webserver.http.FilterChain;
import io.helidon.webserver.http.RoutingRequest;
import io.helidon.webserver.http.RoutingResponse;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AddressRange;
import io.jofka.node.settings.Loopback;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Takes the address of a client from {@code X-Forwarded-For} if a trusted proxy has sent the request. Thread-safe. */
public final class TrustedProxies implements Filter {
    private static final HeaderName FORWARDED_FOR = HeaderNames.create("X-Forwarded-For");
    private static final Pattern PORT_AND_BRACKETS = Pattern.compile("^\\[|](:\\d+)?$|(?<=\\.\\d{1,3}):\\d+$");

    private final List<AddressRange> proxies;
    private final ProblemWriter problems;

    private record Forwarded(String address) {}

    public TrustedProxies(List<AddressRange> proxies, ProblemWriter problems) {
        this.proxies = List.copyOf(proxies);
        this.problems = problems;
    }

    /** The address that ACLs, the limit on failed logins and the audit log use. */
    public static String clientAddress(ServerRequest request) {
        return request.context().get(Forwarded.class).map(Forwarded::address).orElseGet(() -> peer(request));
    }

    private static String peer(ServerRequest request) {
        return request.listenerContext().config().name().equals(Loopback.SECOND_LISTENER)
                ? Loopback.IPV4
                : request.remotePeer().host();
    }

    @Override
    public void filter(FilterChain chain, RoutingRequest request, RoutingResponse response) {
        if (request.headers().contains(FORWARDED_FOR)) {
            Optional<String> client = client(
                    peer(request),
                    String.join(",", request.headers().get(FORWARDED_FOR).allValues()));
            if (client.isEmpty()) {
                problems.reject(
                        request,
                        response,
                        Problem.of(Fault.MALFORMED_REQUEST, "X-Forwarded-For must list IP addresses."));
                return;
            }
            request.context().register(new Forwarded(client.get()));
        }
        chain.proceed();
    }

    /** The last address that is not a trusted proxy: the client may have written those before it. Empty if that is no address. */
    Optional<String> client(String peer, String header) {
        String client = peer;
        for (String hop : List.of(header.split(",", -1)).reversed()) {
            if (!isTrusted(client)) {
                break;
            }
            try {
                client = InetAddress.ofLiteral(
                                PORT_AND_BRACKETS.matcher(hop.strip()).replaceAll(""))
                        .getHostAddress();
            } catch (IllegalArgumentException noAddress) {
                return Optional.empty();
            }
        }
        return Optional.of(client);
    }

    private boolean isTrusted(String address) {
        return proxies.stream().anyMatch(proxy -> proxy.contains(address));
    }
}
