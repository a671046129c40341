package io.jofka.node.rest.pages;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.notNullValue;
import static org.hamcrest.Matchers.startsWith;

import io.jofka.node.rest.RestNode;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The addresses of the console and the manual, on files of the test class path in place of the built ones. */
class ConsoleServiceTest {
    @SuppressWarnings("NullAway.Init")
    private static RestNode node;

    @BeforeAll
    static void start() {
        node = new RestNode(false).with(List.of(), _ -> {});
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElse("");
    }

    @Test
    void everyAddressOfAScreenIsThePageAndIsAskedForAgain() {
        for (String path :
                new String[] {"/console", "/console/", "/console/topics/my.topic?tab=messages", "/console/live"}) {
            HttpResponse<String> page = node.get(path);
            assertThat(path, page.statusCode(), is(200));
            assertThat(path, page.body(), containsString("console of the test"));
            assertThat(header(page, "Cache-Control"), is("no-cache"));
            assertThat(header(page, "Content-Security-Policy"), containsString("default-src 'none'"));
            assertThat(header(page, "X-Content-Type-Options"), is("nosniff"));
            assertThat(node.get(path, "If-None-Match", header(page, "ETag")).statusCode(), is(304));
        }
        HttpResponse<String> home = node.get("/", "Accept", "text/html");
        assertThat(home.statusCode(), is(307));
        assertThat(header(home, "Location"), is("./console/"));
        assertThat(node.get("/").body(), containsString("/openapi/ui"));
    }

    @Test
    void theConsoleAndThePagesFindTheirFilesBelowThePathOfAProxy() {
        String[][] pages = {
            {"/console/", "src=\"../console/assets/main-1a2b.js\""},
            {"/console", "src=\"./console/assets/main-1a2b.js\""},
            {"/console/topics/orders", "src=\"../../console/assets/main-1a2b.js\""},
            {"/openapi/ui", "src=\"../openapi/ui/start.js\""},
            {"/openapi/ui/", "src=\"../../openapi/ui/start.js\""},
            {"/problems", "href=\"./problems/not-leader\""},
            {"/problems/not-leader", "href=\"../problems\""},
            {"/problems/not-leader", "href=\"../docs/reference/problems.html#not-leader\""},
            {"/docs/use/none.html", "href=\"../../docs/index.html\""},
            {"/", "href=\"openapi/ui\""},
        };
        for (String[] page : pages) {
            String accept = page[0].equals("/") ? "*/*" : "text/html";
            assertThat(page[0], node.get(page[0], "Accept", accept).body(), containsString(page[1]));
        }
        String told =
                node.get("/console/live", "X-Forwarded-Prefix", "/a/jofka/").body();
        assertThat(told, containsString("src=\"/a/jofka/console/assets/main-1a2b.js\""));
        String strange =
                node.get("/console/live", "X-Forwarded-Prefix", "/\"><script>").body();
        assertThat(strange, containsString("src=\"../console/assets/main-1a2b.js\""));
    }

    @Test
    void theManualBeginsAtItsIndexAndHasThePolicyOfTheConsole() {
        assertThat(header(node.get("/docs"), "Location"), is("./docs/index.html"));
        assertThat(header(node.get("/docs/"), "Location"), is("../docs/index.html"));
        assertThat(header(node.get("/docs/", "X-Forwarded-Prefix", "/a"), "Location"), is("/a/docs/index.html"));
        HttpResponse<String> page = node.get("/docs/index.html");
        assertThat(page.body(), containsString("manual of the test"));
        assertThat(header(page, "Content-Security-Policy"), is(BundledFiles.POLICY));
        assertThat(header(page, "Cache-Control"), is("no-cache"));
        assertThat(node.get("/docs/use/none.html").statusCode(), is(404));
    }

    /** The page asks them when its own node is gone; the policy of a page cannot change any more then. */
    @Test
    void thePageMayAskTheOtherNodesWhetherTheyAnswer() {
        assertThat(
                header(node.get("/console/live"), "Content-Security-Policy"),
                endsWith("connect-src 'self' http://localhost:8080"));
    }

    @Test
    void assetsNeverChangeArePackedAndAreNoScreens() {
        HttpResponse<String> script = node.get("/console/assets/main-1a2b.js");
        assertThat(header(script, "Content-Type"), is("text/javascript; charset=UTF-8"));
        assertThat(header(script, "Cache-Control"), containsString("immutable"));
        HttpResponse<String> packed = node.get("/console/assets/main-1a2b.js", "Accept-Encoding", "gzip, br");
        assertThat(header(packed, "Content-Encoding"), is("gzip"));
        assertThat(node.get("/console/assets/none.js").statusCode(), is(404));
    }

    @Test
    void nothingOutsideOfTheFolderIsServed() {
        String outside = "beside-the-console.txt";
        assertThat(getClass().getClassLoader().getResource(outside), notNullValue());
        // routing rejects such a path before, so that no request shows this check
        assertThat(new BundledFiles("console/").find("../" + outside).isPresent(), is(false));
        String page = "console of the test";
        for (String parent : new String[] {"../", "%2e%2e/", "..%2f", "/"}) {
            HttpResponse<String> screen = node.get("/console/" + parent + outside);
            assertThat(parent, screen.body(), not(containsString("must not serve")));
            assertThat(
                    parent, screen.statusCode() + " " + screen.body(), anyOf(startsWith("404 "), containsString(page)));
            assertThat(
                    parent, node.get("/console/assets/../" + parent + outside).statusCode(), is(404));
        }
    }
}
