package io.jofka.node.records.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.records.DataServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A trace goes from a produce request to the consumers of its records. */
class TraceHeadersTest {
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String STORED = "{\"name\":\"traceparent\",\"value\":\"" + TRACE + "\"}";
    private static DataServer server;

    @BeforeAll
    static void start() {
        server = new DataServer();
        for (String topic : new String[] {"json", "lines", "raw", "own", "invalid"}) {
            server.topic(topic, 1);
        }
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String produced(String topic, String path, String type, String body, String trace) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + server.port() + "/api/v1/topics/" + topic + path))
                .header("Content-Type", type)
                .header("traceparent", trace)
                .header("tracestate", "a=1")
                .header("tracestate", "b=2")
                .POST(BodyPublishers.ofString(body))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
            assertThat(response.body(), response.statusCode(), is(200));
        }
        return server.get("/topics/" + topic + "/partitions/0/records").body();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "json /records application/json {\"records\":[{\"value\":1}]}",
                "lines /records application/x-ndjson {\"value\":1}",
                "raw /records/raw text/plain x"
            })
    void everyRecordGetsTheTraceOfItsRequest(String topic, String path, String type, String body) throws Exception {
        String read = produced(topic, path, type, body, TRACE);
        assertThat(read, containsString(STORED));
        assertThat(read, containsString("{\"name\":\"tracestate\",\"value\":\"a=1,b=2\"}"));
    }

    @Test
    void aRecordKeepsItsOwnTrace() throws Exception {
        String own = "{\"records\":[{\"value\":1,\"headers\":[{\"name\":\"traceparent\",\"value\":\"mine\"}]}]}";
        String read = produced("own", "/records", "application/json", own, TRACE);
        assertThat(read, containsString("\"value\":\"mine\""));
        assertThat(read, not(containsString(TRACE)));
    }

    @Test
    void anInvalidTraceIsIgnored() throws Exception {
        String read = produced("invalid", "/records", "application/json", "{\"records\":[{\"value\":1}]}", "00-x");
        assertThat(read, not(containsString("trace")));
    }
}
