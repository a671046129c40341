package io.jofka.node.rest.pages;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.jofka.node.rest.CompatibleApi;
import io.jofka.node.rest.RelativeRoot;

/** Serves {@code /}: the web console for browsers if this build contains it, otherwise a page of links. */
public final class LandingService implements HttpService {
    private final int nodeId;
    private final String version;
    private final ConsoleService console;

    public LandingService(int nodeId, String version, ConsoleService console) {
        this.console = console;
        this.nodeId = nodeId;
        this.version = version;
    }

    @Override
    public void routing(HttpRules rules) {
        String body = "<h1>Jofka</h1><p>Node " + nodeId + ", version " + HtmlPage.escape(version) + ".</p><ul>"
                + link(ConsoleService.ADDRESS, "Web console")
                + link(ManualService.ADDRESS, "Manual")
                + link("/openapi/ui", "Interactive API documentation")
                + link("/openapi", "OpenAPI document")
                + link("/api/v1/topics", "Topics")
                + link("/api/v1/nodes", "Nodes")
                + link("/api/v1/raft", "Metadata quorum")
                + link("/api/v1/events", "Recent events")
                + link("/health", "Health")
                + link("/metrics", "Metrics")
                + link("/problems", "Problem catalogue")
                + "</ul>";
        rules.get("/", (request, response) -> {
            if (HtmlPage.isWanted(request) && console.isInstalled()) {
                response.status(Status.TEMPORARY_REDIRECT_307)
                        .header(HeaderNames.LOCATION, RelativeRoot.of(request) + ConsoleService.ADDRESS.substring(1))
                        .send();
            } else if (request.headers().first(HeaderNames.ACCEPT).orElse("").contains("vnd.schemaregistry")) {
                // registry clients test their connection this way
                response.header(
                                HeaderNames.CONTENT_TYPE,
                                CompatibleApi.REGISTRY.mediaTypes().getFirst())
                        .send("{}");
            } else {
                HtmlPage.send(response, "Jofka", body);
            }
        });
    }

    private static String link(String address, String text) {
        return "<li><a href=\"" + address.substring(1) + "\">" + text + "</a> <code>" + address + "</code>";
    }
}
