import io.helidon.webserver.WebServer;
import java.nio.charset.StandardCharsets;

/** Helidon's web server with a handler that only reads the body: the limit of any REST operation. Prints its port. */
final class EmptyHandler {
    private EmptyHandler() {}

    public static void main(String[] args) {
        byte[] body = "{\"results\":[{\"partition\":0,\"offset\":0}],\"failed\":0}".getBytes(StandardCharsets.UTF_8);
        WebServer server = WebServer.builder()
                .host("127.0.0.1")
                .featuresDiscoverServices(false)
                .routing(routes -> routes.post("/*", (request, response) -> {
                    request.content().as(byte[].class);
                    response.header("Content-Type", "application/json").send(body);
                }))
                .build()
                .start();
        System.out.println(server.port());
    }
}
