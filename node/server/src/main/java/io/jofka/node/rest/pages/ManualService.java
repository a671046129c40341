package io.jofka.node.rest.pages;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.rest.RelativeRoot;
import io.jofka.node.rest.pages.BundledFiles.Content;
import java.util.Optional;

/**
 * The manual at {@code /docs/}, as {@code deploy/site/build} has made it. Its links are relative, so it works below any path.
 * Thread-safe.
 */
public final class ManualService implements HttpService {
    static final String ADDRESS = "/docs/";

    private static final String NOT_BUILT = """
        <h1>This node was built without the manual</h1>
        <p>A release contains the manual. A checkout leaves it out, so that it starts sooner.
        To add it, run this command, which needs Node.js 26 or newer, and start the node again:</p>
        <p><code>./jofka build --docs</code></p>
        <p>The same pages are Markdown files in the directory <code>docs</code>. Start with <code>docs/README.md</code>.</p>\
        """;

    private final BundledFiles files = new BundledFiles("manual/");

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::get).get("/*", this::get);
    }

    private void get(ServerRequest request, ServerResponse response) {
        String name = BundledFiles.name(request, ADDRESS);
        String index = RelativeRoot.of(request) + ADDRESS.substring(1) + BundledFiles.INDEX;
        Optional<Content> file = files.find(name);
        if (file.isPresent()) {
            file.get().send(request, response, BundledFiles.POLICY);
        } else if (files.find(BundledFiles.INDEX).isEmpty()) {
            HtmlPage.send(response.status(Status.NOT_FOUND_404), "Jofka has no manual", NOT_BUILT);
        } else if (name.isEmpty()) {
            // at /docs without a slash, the relative links of the page would lead out of the manual
            response.status(Status.TEMPORARY_REDIRECT_307)
                    .header(HeaderNames.LOCATION, index)
                    .send();
        } else {
            HtmlPage.send(
                    response.status(Status.NOT_FOUND_404),
                    "Page not found",
                    "<h1>The manual has no such page</h1><p><a href=\"" + index + "\">Contents and search</a></p>");
        }
    }
}
