package io.jofka.node.groups.rest.member;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A caller that speaks HTTP/2 from its first byte on, which the JDK's client does not do without TLS. It sends and reads
 * frames itself (RFC 9113), so that it can do what well-behaved clients do not show.
 */
public final class Http2Caller implements AutoCloseable {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int CANCEL = 8;

    private final Socket socket;
    private final DataInputStream in;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();

    public Http2Caller(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        in = new DataInputStream(socket.getInputStream());
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        send(SETTINGS, 0, 0, new byte[0]);
    }

    /** {@code headers} are names, in lower case, and values in turn. */
    public void request(int stream, String method, String path, byte[] body, String... headers)
            throws IOException, Http2Exception {
        Http2Headers request = new DefaultHttp2Headers()
                .method(method)
                .path(path)
                .scheme("http")
                .authority("localhost");
        for (int i = 0; i < headers.length; i += 2) {
            request.add(headers[i], headers[i + 1]);
        }
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(stream, request, block);
        send(HEADERS, END_HEADERS | (body.length == 0 ? END_STREAM : 0), stream, ByteBufUtil.getBytes(block));
        if (body.length > 0) {
            // the body of a request that announces more goes on
            boolean whole = request.getInt("content-length", body.length) == body.length;
            send(DATA, whole ? END_STREAM : 0, stream, body);
        }
    }

    private void send(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream)
                .put(payload);
        socket.getOutputStream().write(frame.array());
    }

    /** The headers of the answer; fails when the stream is reset instead. */
    public Http2Headers response(int stream) throws IOException, Http2Exception {
        while (true) {
            int head = in.readInt();
            int flags = in.readUnsignedByte();
            int of = in.readInt();
            byte[] payload = in.readNBytes(head >>> 8);
            int type = head & 0xff;
            if (type == SETTINGS && flags == 0) {
                send(SETTINGS, 1, 0, new byte[0]);
            }
            assertThat("the connection goes on", type, not(GOAWAY));
            if (of == stream) {
                assertThat("type of the first frame", type, is(HEADERS));
                assertThat("all headers are in it", flags & END_HEADERS, is(END_HEADERS));
                return decoder.decodeHeaders(stream, Unpooled.wrappedBuffer(payload));
            }
        }
    }

    /** The caller wants no more of an answer; the connection stays. */
    public void cancel(int stream) throws IOException {
        send(RST_STREAM, 0, stream, ByteBuffer.allocate(4).putInt(CANCEL).array());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
