package io.jofka.node.rest.pages;

import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.RelativeRoot;
import io.jofka.node.rest.pages.BundledFiles.Content;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The web console at {@code /console/}. Any address that is not a file returns the page, which picks the screen for the
 * address. Thread-safe.
 */
public final class ConsoleService implements HttpService {
    static final String ADDRESS = "/console/";

    /** Hosts that a content security policy can name; IPv6 addresses are not among them. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+");

    /** Keeps the header short in large clusters. */
    private static final int MAX_NODES = 50;

    private static final String MISSING = """
        <h1>This node has no web console</h1>
        <p>It was built on a machine without <code>npm</code>. Install Node.js 26 or newer and build again:</p>
        <p><code>./jofka build</code></p>
        <p>Everything that the console does can be done with the API: <a href="/openapi/ui">/openapi/ui</a>.</p>\
        """;

    private final BundledFiles files = new BundledFiles("console/");
    private final MetadataImages images;

    public ConsoleService(MetadataImages images) {
        this.images = images;
    }

    /** Whether this build contains the console. */
    boolean isInstalled() {
        return files.find(BundledFiles.INDEX).isPresent();
    }

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::get).get("/*", this::get);
    }

    private void get(ServerRequest request, ServerResponse response) {
        // A trailing slash makes no difference.
        String name = BundledFiles.name(request, ADDRESS);
        Optional<Content> file = files.find(name);
        if (file.isPresent() && name.equals(BundledFiles.INDEX)) {
            page(request, response, file.get());
        } else if (file.isPresent()) {
            send(request, response, file.get());
        } else if (name.startsWith(BundledFiles.ASSETS)) {
            throw new ProblemException(
                    Fault.NOT_FOUND, "The console has no file '" + Parameters.abbreviate(name) + "'.");
        } else {
            files.find(BundledFiles.INDEX)
                    .ifPresentOrElse(
                            page -> page(request, response, page),
                            () -> HtmlPage.send(
                                    response,
                                    "Jofka has no console",
                                    MISSING.replace("\"/openapi", "\"" + RelativeRoot.of(request) + "openapi")));
        }
    }

    /**
     * Rewrites the links of the page, which are relative to the console, because it is served at addresses of any
     * depth.
     */
    private void page(ServerRequest request, ServerResponse response, Content page) {
        String console = "=\"" + RelativeRoot.of(request) + ADDRESS.substring(1);
        String text = new String(page.plain(), StandardCharsets.UTF_8)
                .replace("=\"./", console)
                .replace("=\"" + ADDRESS, console);
        send(request, response, Content.of(page.type(), text.getBytes(StandardCharsets.UTF_8), false));
    }

    private void send(ServerRequest request, ServerResponse response, Content content) {
        content.send(request, response, BundledFiles.POLICY + nodes(request.isSecure() ? "https" : "http"));
    }

    /** The other nodes that the page may call. If this node fails, the page switches to one that is still running. */
    private String nodes(String scheme) {
        return images.current().nodes().stream()
                .flatMap(node -> Stream.ofNullable(node.endpoints().get("rest")))
                .limit(MAX_NODES)
                .filter(rest -> HOST.matcher(rest.host()).matches())
                .map(rest -> " " + scheme + "://" + rest.host() + ":" + rest.port())
                .collect(Collectors.joining());
    }
}
