package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Text of requests is UTF-8 wherever it stands, and nothing is put in the place of what is not. */
class TextTest {
    private static final String RAW = "POST /api/v1/topics/t/records/raw";
    private static final byte[] MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    @SuppressWarnings("NullAway.Init")
    private static WholeRestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode();
        assertThat(node.post("/api/v1/topics", "{\"name\":\"t\"}").statusCode(), is(201));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** {@code line} and {@code headers} leave byte by byte as their characters say. */
    private static String send(String line, String headers, byte[] body) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.server.port())) {
            socket.setSoTimeout(60_000);
            String head = line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n" + headers + "Content-Length: "
                    + body.length + "\r\n\r\n";
            ByteArrayOutputStream request = new ByteArrayOutputStream();
            request.writeBytes(head.getBytes(StandardCharsets.ISO_8859_1));
            request.writeBytes(body);
            socket.getOutputStream().write(request.toByteArray());
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String latin(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    @Test
    void addressesThatAreNotUtf8AreRefusedWithTheirPlace() throws IOException {
        byte[] value = {'v'};
        for (String key : new String[] {"%FF", "ab%FE", "%80", "%C0%A0", "%ED%A0%80", "x%C3", "\u00fc"}) {
            String response = send(RAW + "?acks=all&key=" + key, "", value);
            assertThat(key, response, allOf(startsWith("HTTP/1.1 400"), containsString("\"?key\"")));
        }
        for (String path : new String[] {"/api/v1/topics/%FF", "/api/v1/topics/%FF/records", "/api/v1/groups/g%80"}) {
            assertThat(path, send("GET " + path, "", new byte[0]), startsWith("HTTP/1.1 400"));
        }
        String pages = send("GET /api/v1/topics?namePrefix=%FF", "", new byte[0]);
        assertThat(pages, allOf(startsWith("HTTP/1.1 400"), containsString("\"?namePrefix\"")));
    }

    @Test
    void utf8IsTakenInAddressesAndHeadersAsItIsWrittenAndAsItIsRead() throws IOException {
        assertThat(node.post("/api/v1/topics", "{\"name\":\"text\"}").statusCode(), is(201));
        String path = "POST /api/v1/topics/text/records/raw";
        assertThat(
                send(path + "?key=Z%C3%BCrich", "Jofka-Header-City: " + latin("Z\u00fcrich") + "\r\n", new byte[1]),
                startsWith("HTTP/1.1 200"));
        assertThat(send(path + "?key=" + latin("Z\u00fcrich"), "", new byte[1]), startsWith("HTTP/1.1 200"));
        String stored = node.get("/api/v1/topics/text/records").body();
        assertThat(stored.split("\"key\":\"Z\u00fcrich\"", -1).length, is(3));
        assertThat(stored, containsString("{\"name\":\"city\",\"value\":\"Z\u00fcrich\"}"));
    }

    @Test
    void headersThatAreNotUtf8AreRefusedWithTheirPlace() throws IOException {
        for (String header :
                new String[] {"Jofka-Header-City: Z\u00fcrich\r\n", "Content-Type: text/Z\u00fcrich\r\n"}) {
            String response = send(RAW, header, new byte[1]);
            assertThat(response, allOf(startsWith("HTTP/1.1 422"), containsString("at byte ")));
        }
    }

    @Test
    void aByteOrderMarkBeforeJsonIsPassedOver() throws IOException {
        String[][] requests = {
            {"POST /api/v1/topics/t/records", "application/json", "{\"records\":[{\"value\":1}]}"},
            {"POST /api/v1/topics/t/records", "application/x-ndjson", "{\"value\":1}\n{\"value\":2}\n"},
            {
                "POST /api/v1/topics/t/records",
                "application/cloudevents+json",
                "{\"specversion\":\"1.0\",\"id\":\"1\",\"source\":\"s\",\"type\":\"t\"}"
            },
            {
                "POST /api/v1/records/fetch",
                "application/json",
                "{\"positions\":[{\"topic\":\"t\",\"partition\":0,\"offset\":0}]}"
            },
            {"POST /api/v1/topics?dryRun=true", "application/json", "{\"name\":\"marked\"}"},
            {"PATCH /api/v1/topics/t", "application/json", "{\"partitions\":2}"},
        };
        for (String[] request : requests) {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            body.writeBytes(MARK);
            body.writeBytes(request[2].getBytes(StandardCharsets.UTF_8));
            String response = send(request[0], "Content-Type: " + request[1] + "\r\n", body.toByteArray());
            assertThat(response, startsWith("HTTP/1.1 20"));
            if (request[1].endsWith("ndjson")) {
                assertThat(response, containsString("\"failed\":0"));
            }
        }
    }

    @Test
    void utf16IsNamed() throws IOException {
        for (String type : new String[] {"application/json", "application/x-ndjson"}) {
            byte[] marked = "\ufeff{\"records\":[{\"value\":1}]}\n".getBytes(StandardCharsets.UTF_16LE);
            byte[] bare = "{\"records\":[{\"value\":1}]}\n".getBytes(StandardCharsets.UTF_16BE);
            for (byte[] body : new byte[][] {marked, bare}) {
                String response = send("POST /api/v1/topics/t/records", "Content-Type: " + type + "\r\n", body);
                assertThat(response, containsString("UTF-16"));
            }
        }
    }
}
