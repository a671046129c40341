package io.jofka.node.queues.push;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AddressRange;
import io.jofka.node.common.Outcome;
import io.jofka.node.settings.Settings;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The URLs and addresses to which the operator lets queues push. Immutable. */
public final class Destinations {
    public static final String ALLOW = "jofka.push.allow";
    public static final String NETWORKS = "jofka.push.networks";

    private static final int MAX_URL = 2_000;
    private static final int ANY_PORT = 0;
    private static final String RANGE = "an address range such as 10.0.0.0/8";
    private static final String URL_PREFIX = "the beginning of a URL such as https://hooks.example.com/";
    private static final Pattern RULE = Pattern.compile(
            "(https?)://(\\*\\.)?(\\*(?<=//\\*)|[a-z0-9.-]+|\\[[0-9a-f:]+])(?::(\\*|[1-9]\\d{0,4}))?(/[^?#\\s]*)?",
            Pattern.CASE_INSENSITIVE);

    /** Servers differ in how they read these, so a path with one may leave its prefix. */
    private static final Pattern AMBIGUOUS_PATH =
            Pattern.compile("/\\.\\.?(/|$)|;|%(2e|2f|5c|25|3b|00)", Pattern.CASE_INSENSITIVE);

    /** Everything that is not the public internet, and the IPv6 ranges that embed an IPv4 address. */
    private static final List<AddressRange> RESTRICTED = Stream.of(
                    "0.0.0.0/8",
                    "10.0.0.0/8",
                    "100.64.0.0/10",
                    "127.0.0.0/8",
                    "169.254.0.0/16",
                    "172.16.0.0/12",
                    "192.0.0.0/24",
                    "192.168.0.0/16",
                    "198.18.0.0/15",
                    "224.0.0.0/3",
                    "::/3",
                    "4000::/2",
                    "8000::/1",
                    "2001::/32",
                    "2002::/16")
            .map(range -> AddressRange.parse(range).orElseThrow())
            .toList();

    /** Where a URL leads. {@code host} is in lower case, with brackets if it is an IPv6 address. */
    record Endpoint(boolean secure, String host, int port, String pathAndQuery) {}

    private record Rule(boolean secure, boolean subdomains, String host, int port, String path) {
        boolean isForAllHosts() {
            return host.equals("*");
        }

        boolean allows(Endpoint endpoint, String rawPath) {
            return secure == endpoint.secure
                    && (subdomains
                            ? endpoint.host.endsWith("." + host)
                            : (isForAllHosts() || endpoint.host.equals(host)))
                    && (port == ANY_PORT || port == endpoint.port)
                    && (rawPath.equals(path) || rawPath.startsWith(path.endsWith("/") ? path : path + "/"));
        }
    }

    private final List<Rule> rules;
    private final List<AddressRange> networks;

    private Destinations(List<Rule> rules, List<AddressRange> networks) {
        this.rules = rules;
        this.networks = networks;
    }

    /** @throws Settings.BadSettings if an entry is invalid */
    public static Destinations of(String allow, String networks) {
        return new Destinations(
                entries(allow).map(Destinations::rule).toList(),
                entries(networks)
                        .map(text -> AddressRange.parse(text).orElseThrow(() -> invalid(NETWORKS, text, RANGE)))
                        .toList());
    }

    public static Optional<String> allowFault(String list) {
        return entries(list)
                .filter(RULE.asMatchPredicate().negate())
                .findFirst()
                .map(entry -> fault(entry, URL_PREFIX));
    }

    public static Optional<String> networksFault(String list) {
        return entries(list)
                .filter(entry -> AddressRange.parse(entry).isEmpty())
                .findFirst()
                .map(entry -> fault(entry, RANGE));
    }

    private static String fault(String entry, String expected) {
        return "contains '" + entry + "', which is not " + expected;
    }

    private static Stream<String> entries(String list) {
        return Stream.of(list.split(",", -1)).map(String::strip).filter(entry -> !entry.isEmpty());
    }

    private static Settings.BadSettings invalid(String key, String entry, String expected) {
        return new Settings.BadSettings(List.of(key + " " + fault(entry, expected)));
    }

    private static Rule rule(String text) {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches()) {
            throw invalid(ALLOW, text, URL_PREFIX);
        }
        boolean secure = parts.group(1).equalsIgnoreCase("https");
        String port = parts.group(4);
        return new Rule(
                secure,
                parts.group(2) != null,
                parts.group(3).toLowerCase(Locale.ROOT),
                port == null ? defaultPort(secure) : port.equals("*") ? ANY_PORT : Integer.parseInt(port),
                Objects.requireNonNullElse(parts.group(5), "/"));
    }

    private static int defaultPort(boolean secure) {
        return secure ? 443 : 80;
    }

    /** Why a queue may not push to this URL; empty if it may. */
    public Optional<String> problem(String url) {
        return check(url) instanceof Outcome.Rejected<?> rejected ? Optional.of(rejected.detail()) : Optional.empty();
    }

    Outcome<Endpoint> check(String url) {
        URI uri;
        try {
            uri = new URI(new URI(url).toASCIIString());
        } catch (URISyntaxException malformed) {
            return rejected("The URL is malformed: " + malformed.getReason() + ".");
        }
        boolean secure = "https".equalsIgnoreCase(uri.getScheme());
        if (!(secure || "http".equalsIgnoreCase(uri.getScheme()))
                || uri.getHost() == null
                || uri.getPort() == 0
                || uri.getPort() > 65_535) {
            return rejected("The URL must begin with https:// or http://, and name a valid host and port.");
        }
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        if (url.length() > MAX_URL
                || uri.getRawUserInfo() != null
                || uri.getRawFragment() != null
                || AMBIGUOUS_PATH.matcher(path).find()) {
            return rejected(
                    "The URL must have at most " + MAX_URL + " characters, no user, no fragment, and a path without dot"
                            + " segments, semicolons and encoded separators.");
        }
        Endpoint endpoint = new Endpoint(
                secure,
                uri.getHost().toLowerCase(Locale.ROOT),
                uri.getPort() < 0 ? defaultPort(secure) : uri.getPort(),
                uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery());
        return rules.stream().anyMatch(rule -> rule.allows(endpoint, path))
                ? new Outcome.Ok<>(endpoint)
                : rejected("The URL is not in " + ALLOW + ", which the operator sets on every node.");
    }

    private static Outcome<Endpoint> rejected(String detail) {
        return Outcome.rejected(Fault.POLICY_VIOLATION, detail);
    }

    /** An endpoint that only a rule for all hosts allows must be public. */
    Destinations of(Endpoint endpoint) {
        String path = endpoint.pathAndQuery.split("\\?", 2)[0];
        return rules.stream().anyMatch(rule -> !rule.isForAllHosts() && rule.allows(endpoint, path))
                ? this
                : new Destinations(rules, List.of());
    }

    /** Whether a push may connect to this address. */
    boolean permits(InetAddress address) {
        String text = address.getHostAddress();
        return RESTRICTED.stream().noneMatch(range -> range.contains(text))
                || networks.stream().anyMatch(range -> range.contains(text));
    }

    /** The scheme, host and port of a valid URL. */
    public static String origin(String url) {
        URI uri = URI.create(url);
        return uri.getScheme() + "://" + uri.getRawAuthority();
    }
}
