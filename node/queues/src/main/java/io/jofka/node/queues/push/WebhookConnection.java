package io.jofka.node.queues.push;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.apache.hc.client5.http.impl.io.DefaultManagedHttpClientConnection;
import org.apache.hc.client5.http.impl.io.LenientHttpResponseParser;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpMessage;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.http.message.LazyLaxLineParser;
import org.apache.hc.core5.util.CharArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Limits the bytes of headers, and keeps bytes that follow a response from being taken for the next one. */
final class WebhookConnection extends DefaultManagedHttpClientConnection {
    private static final int MAX_HEAD_BYTES = 64 << 10;
    private static final Http1Config HEAD = Http1Config.custom()
            .setBufferSize(8 << 10)
            .setMaxLineLength(16 << 10)
            .setMaxHeaderCount(200)
            .setMaxEmptyLineCount(200)
            .build();

    /** Its headers are the trailers of chunks. */
    private static final Http1Config BODY =
            Http1Config.copy(HEAD).setMaxHeaderCount(8).build();

    WebhookConnection() {
        super("webhook", null, null, BODY, WebhookConnection::bodyLength, null, null, _ -> new Parser());
    }

    /** The status counts even if the headers give the body no valid length. Its bytes are then stray. */
    private static long bodyLength(HttpMessage response) {
        try {
            return DefaultContentLengthStrategy.INSTANCE.determineLength(response);
        } catch (HttpException _) {
            return 0;
        }
    }

    /** The library's own test waits for a millisecond, which is too long for each request. */
    @Override
    public boolean isStale() throws IOException {
        SocketChannel wire = ensureOpen().getSocket().getChannel();
        wire.configureBlocking(false);
        int read = wire.read(ByteBuffer.allocate(1));
        wire.configureBlocking(true);
        return read != 0 || getSocket().getInputStream().available() > 0;
    }

    private static final class Parser extends LenientHttpResponseParser {
        private boolean followsInterim;

        Parser() {
            super(new LazyLaxLineParser(), null, HEAD);
        }

        @Override
        public @Nullable ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream in)
                throws IOException, HttpException {
            if (!followsInterim) {
                // these bytes have arrived before the request was sent
                int _ = buffer.read(new byte[buffer.length()], in);
            }
            ClassicHttpResponse response = super.parse(buffer, ByteStreams.limit(in, MAX_HEAD_BYTES));
            followsInterim = response != null && response.getCode() < 200;
            return response;
        }

        /** Stray bytes that arrive late precede the status in its line. */
        @Override
        protected @Nullable ClassicHttpResponse createMessage(CharArrayBuffer line) throws IOException {
            String text = line.toString();
            line.clear();
            line.append(text.substring(Math.max(0, text.indexOf("HTTP/1."))));
            return super.createMessage(line);
        }
    }
}
