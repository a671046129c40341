package io.jofka.node.records;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A post stores its whole body, decoded, or is rejected. */
class IncompleteBodiesTest {
    private static final String RAW = "/topics/t/records/raw";
    private static final String ENCODING = "Content-Encoding";

    private final DataServer server = new DataServer();

    @BeforeEach
    void createTopic() {
        server.topic("t", 1);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content);
        }
        return bytes.toByteArray();
    }

    /** The sizes put the end of a member on both sides of the end of the decoder's buffer. */
    @ParameterizedTest
    @ValueSource(ints = {10, 16_350, 16_356, 16_362, 16_368, 40_000})
    void aGzipBodyThatEndsInsideItsSecondMemberIsRejected(int size) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        byte[] member = gzip(content);
        byte[] both = Arrays.copyOf(member, 2 * member.length);
        System.arraycopy(member, 0, both, member.length, member.length);
        for (int length :
                new int[] {member.length, member.length + 1, member.length + 9, both.length - 1, both.length}) {
            assertThat(
                    length + " of " + both.length + " bytes",
                    server.post(RAW, Arrays.copyOf(both, length), ENCODING, "gzip")
                            .statusCode(),
                    is(length % member.length == 0 ? 200 : 400));
        }
    }

    @Test
    void allLinesOfContentEncodingCount() throws IOException {
        byte[] body = gzip("plain".getBytes(StandardCharsets.UTF_8));
        assertThat(
                server.post(RAW, gzip(body), ENCODING, "gzip", ENCODING, "gzip").statusCode(), is(415));
        assertThat(
                server.post(RAW, body, ENCODING, "identity", ENCODING, "gzip").statusCode(), is(200));
        assertThat(server.get("/topics/t/records").body(), containsString("\"plain\""));
    }

    @Test
    void anUploadThatIsCutIsAFaultOfTheClient() throws IOException {
        try (Socket socket = server.connect("POST /api/v1" + RAW + " HTTP/1.1", "Content-Length: 10")) {
            socket.getOutputStream().write(new byte[3]);
            socket.shutdownOutput();
            assertThat(
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8),
                    containsString("The connection ended before the end of the body."));
        }
    }
}
