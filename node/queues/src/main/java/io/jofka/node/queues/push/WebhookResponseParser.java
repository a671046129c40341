package io.jofka.node.queues.push;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import org.apache.hc.client5.http.impl.io.LenientHttpResponseParser;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.SessionInputBuffer;
import org.apache.hc.core5.util.CharArrayBuffer;
import org.jspecify.annotations.Nullable;

/** Limits the bytes of headers, and keeps bytes that follow a response from being taken for the next one. */
final class WebhookResponseParser extends LenientHttpResponseParser {
    /** The number of headers here is that of the trailers of a body. */
    static final ManagedHttpClientConnectionFactory CONNECTIONS = new ManagedHttpClientConnectionFactory(
            Http1Config.custom()
                    .setBufferSize(8 << 10)
                    .setMaxLineLength(16 << 10)
                    .setMaxHeaderCount(8)
                    .build(),
            null,
            _ -> new WebhookResponseParser());

    private static final int MAX_HEAD_BYTES = 64 << 10;

    private boolean followsInterim;

    private WebhookResponseParser() {
        super(Http1Config.custom()
                .setMaxLineLength(16 << 10)
                .setMaxHeaderCount(200)
                .setMaxEmptyLineCount(200)
                .build());
    }

    @Override
    public @Nullable ClassicHttpResponse parse(SessionInputBuffer buffer, InputStream in)
            throws IOException, HttpException {
        if (!followsInterim) {
            // these bytes have arrived before the request was sent
            int _ = buffer.read(new byte[buffer.length()], InputStream.nullInputStream());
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
