package io.jofka.node.groups.rest.member;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.rest.data.exchange.DataLimits;
import io.micrometer.core.instrument.Gauge;
import io.netty.handler.codec.http2.Http2Headers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is different for callers that begin with HTTP/2. */
class Http2Test {
    private static final String RECORDS = "/api/v1/topics/t/records";
    private static GroupServer server;

    @BeforeAll
    static void start() {
        DataLimits base = DataLimits.defaults();
        // A write during which a test advances the clock must not count as blocked: that closes the connection.
        Duration blockedWrite = Duration.ofHours(1);
        server = new GroupServer(new DataLimits(
                base.maxBodyBytes(),
                base.maxInflationRatio(),
                base.bodyBudgetBytes(),
                base.maxRecordsPerRequest(),
                base.maxJsonDepth(),
                base.maxHeadersPerRecord(),
                base.maxHeaderBytesPerRecord(),
                base.maxLineBytes(),
                base.maxResponseBacklogBytes(),
                base.concurrentRequests(),
                base.longPolls(),
                base.sseClients(),
                base.maxReadRecords(),
                base.maxReadBytes(),
                base.searches(),
                base.maxFetchPositions(),
                base.heartbeat(),
                blockedWrite,
                blockedWrite));
        server.topic("t", 1);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** Each record is written to the tail, so that one whose reader is gone can end. */
    private static void produceUntilTailsAre(int wanted) {
        Gauge taken = server.metrics
                .get("jofka.rest.data.taken")
                .tag("limit", "tails")
                .gauge();
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while ((int) taken.value() != wanted && System.nanoTime() < deadline) {
            server.post("/topics/t/records", "{\"records\":[{\"value\":1}]}");
        }
        assertThat((int) taken.value(), is(wanted));
    }

    private static String memberRecords() {
        RestMember member = new RestMember(server, "g", "m");
        member.joinTopic("t");
        return "/api/v1" + member.address + "/records?cursor=" + member.cursor;
    }

    /** A client need not ask for events where there is nothing else. */
    @ParameterizedTest
    @CsvSource({"false,text/event-stream", "false,Text/Event-Stream", "false,text/*", "true,*/*"})
    void aTailWhoseReaderIsGoneGivesItsPlaceBack(boolean ofMember, String accept) throws Exception {
        produceUntilTailsAre(0);
        try (Http2Caller caller = new Http2Caller(server.port())) {
            caller.request(1, "GET", ofMember ? memberRecords() : RECORDS, new byte[0], "accept", accept);
            assertThat(caller.response(1).status().toString(), is("200"));
            caller.cancel(1);
            produceUntilTailsAre(1);
            server.clock.advance(Duration.ofMinutes(6));
            produceUntilTailsAre(0);
            caller.request(3, "GET", RECORDS, new byte[0]);
            assertThat("the connection lives", caller.response(3).status().toString(), is("200"));
        }
    }

    /** Such an answer would be malformed, and its reader would see a reset stream in place of it (RFC 9113 8.2.2). */
    @ParameterizedTest
    @CsvSource({
        "/api/v1/topics/t/records,content-encoding,gzip,400",
        "/api/v1/topics/t/records,content-encoding,br,415",
        "/api/v1/topics/t/records,content-length,40000000,413",
        "/api/v1/records/fetch,content-length,40000000,413"
    })
    void aRefusalThatEndsAConnectionOfHttp11HasNoConnectionHeader(
            String path, String header, String value, String status) throws Exception {
        byte[] body = "{\"records\":[]}".getBytes(StandardCharsets.US_ASCII);
        try (Http2Caller caller = new Http2Caller(server.port())) {
            caller.request(1, "POST", path, body, header, value, "content-type", "application/json");
            Http2Headers response = caller.response(1);
            assertThat(response.status().toString(), is(status));
            assertThat(response.contains("connection"), is(false));
        }
    }
}
