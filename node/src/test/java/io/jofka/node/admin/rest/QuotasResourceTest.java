package io.jofka.node.admin.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.rest.ContractCheck;
import io.jofka.node.rest.RestNode;
import io.jofka.node.rest.WholeRestNode;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Quotas over REST. */
final class QuotasResourceTest {
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;

    @SuppressWarnings("NullAway.Init")
    private static RestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static HttpResponse<String> send(String method, String query, String body) {
        HttpResponse<String> response = node.send(
                method, "/api/v1/quotas" + query, body.replace('\'', '"'), "Content-Type", "application/json");
        assertThat(CONTRACT.faults(method, "/api/v1/quotas", response), empty());
        return response;
    }

    @Test
    void limitsAreSetListedInPagesAndRemoved() {
        send("PATCH", "", "{'user':'ann','limits':{'producer_byte_rate':1000,'request_percentage':12.5}}");
        send("PATCH", "", "{'user':'*','clientId':'app','limits':{'consumer_byte_rate':5}}");
        send("PATCH", "", "{'ip':'*','limits':{'connection_creation_rate':3}}");
        assertThat(
                "a dry run changes nothing",
                send("PATCH", "?dryRun=true", "{'user':'ann','limits':{'producer_byte_rate':1}}")
                        .body(),
                containsString("\"producer_byte_rate\":1000"));

        String first = send("GET", "?limit=2", "").body();
        assertThat(first, containsString("\"total\":3"));
        assertThat(first, containsString("{\"ip\":\"*\",\"limits\":{\"connection_creation_rate\":3"));
        assertThat(first, containsString("{\"clientId\":\"app\",\"limits\":{\"consumer_byte_rate\":5"));
        String token = first.replaceAll(".*\"nextPageToken\":\"([^\"]+)\".*", "$1");
        assertThat(send("GET", "?limit=2&pageToken=" + token, "").body(), containsString("\"user\":\"ann\""));

        assertThat(
                send("PATCH", "", "{'user':'ann','limits':{'producer_byte_rate':null}}")
                        .body(),
                is("{\"limits\":{\"request_percentage\":12.5},\"user\":\"ann\"}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "{'limits':{'producer_byte_rate':1}}                         | must name a user",
                "{'user':'ann','ip':'*','limits':{'producer_byte_rate':1}}   | must name a user",
                "{'user':'bob','limits':{'producer_byte_rate':0}}            | must be a number greater",
                "{'user':'bob','limits':{'producer_byte_rate':'much'}}       | must be a number greater",
                "{'user':'bob','limits':{'byte_rate':1}}                     | is not one of producer_byte_rate",
                "{'user':'bob','limits':{}}                                  | must name a limit",
                "{'user':'bob'}                                              | limits"
            })
    void anInvalidLimitIsRejectedWithItsReason(String body, String reason) {
        HttpResponse<String> response = send("PATCH", "", body);
        assertThat(response.statusCode() / 100, is(4));
        assertThat(response.body(), containsString(reason));
        assertThat(send("GET", "", "").body().contains("bob"), is(false));
    }

    private static HttpResponse<String> produce(int bytes) {
        return node.send(
                "POST",
                "/api/v1/topics/limited/records",
                "{\"records\":[{\"value\":\"" + "x".repeat(bytes) + "\"}]}",
                "Content-Type",
                "application/json");
    }

    @Test
    void aCallerOverItsQuotaIsAskedToRetryLater() {
        String topic = "{\"name\":\"limited\",\"partitions\":1}";
        assertThat(node.post("/api/v1/topics", topic).statusCode(), is(201));
        send("PATCH", "", "{'user':'ANONYMOUS','limits':{'producer_byte_rate':1000}}");

        assertThat("a burst of ten seconds", produce(9_000).statusCode(), is(200));
        assertThat("the last one may exceed it", produce(21_000).statusCode(), is(200));
        HttpResponse<String> rejected = produce(1);
        assertThat(rejected.statusCode(), is(429));
        assertThat(
                "21 seconds, less what the requests took",
                Integer.parseInt(rejected.headers().firstValue("Retry-After").orElse("")),
                both(greaterThan(0)).and(lessThanOrEqualTo(21)));
        assertThat(rejected.body(), containsString("exceeds the quota producer_byte_rate"));
        assertThat(
                "reads have a quota of their own",
                node.get("/api/v1/topics/limited/records").statusCode(),
                is(200));

        send("PATCH", "", "{'user':'ANONYMOUS','limits':{'producer_byte_rate':null}}");
        assertThat(produce(1).statusCode(), is(200));
    }

    @Test
    void aStreamOfRecordsIsSlowedToItsQuota() {
        String topic = "{\"name\":\"slow\",\"partitions\":1}";
        assertThat(node.post("/api/v1/topics", topic).statusCode(), is(201));
        send("PATCH", "", "{'user':'ANONYMOUS','limits':{'consumer_byte_rate':100000}}");
        for (int i = 0; i < 11; i++) {
            String record = "{\"records\":[{\"value\":\"" + "x".repeat(101_000) + "\"}]}";
            node.send("POST", "/api/v1/topics/slow/records", record, "Content-Type", "application/json");
        }

        long since = System.nanoTime();
        HttpResponse<String> all =
                node.get("/api/v1/topics/slow/records?maxBytes=100000", "Accept", "application/x-ndjson");

        assertThat(all.statusCode(), is(200));
        assertThat(all.body().lines().count(), is(12L));
        long tookMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since);
        assertThat("the last page waits for its share", tookMs, greaterThan(50L));
        send("PATCH", "", "{'user':'ANONYMOUS','limits':{'consumer_byte_rate':null}}");
    }
}
