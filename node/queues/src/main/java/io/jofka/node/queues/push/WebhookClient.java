package io.jofka.node.queues.push;

import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.io.DetachedSocketFactory;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Posts to one endpoint with Apache's minimal client, which has no proxy, redirects, retries, cookies or decompression. It
 * connects to the very addresses that it has checked. Thread-safe; blocks.
 */
final class WebhookClient implements AutoCloseable {
    private static final TimeValue MAX_IDLE = TimeValue.ofSeconds(4);

    /** The library has a thread for each address while it connects. */
    private static final int MAX_ADDRESSES = 16;

    private final HttpHost host;
    private final String path;
    private final Clock clock;
    private final PoolingHttpClientConnectionManager pool;
    private final CloseableHttpClient client;

    WebhookClient(Destinations destinations, Destinations.Endpoint endpoint, Clock clock) {
        // unlike a plain socket, a channel never uses the JVM's SOCKS proxy
        this(
                destinations,
                endpoint,
                SystemDefaultDnsResolver.INSTANCE,
                _ -> SocketChannel.open().socket(),
                clock);
    }

    WebhookClient(
            Destinations destinations,
            Destinations.Endpoint endpoint,
            DnsResolver names,
            DetachedSocketFactory sockets,
            Clock clock) {
        boolean isUsualPort = endpoint.port() == (endpoint.secure() ? 443 : 80);
        this.host =
                new HttpHost(endpoint.secure() ? "https" : "http", endpoint.host(), isUsualPort ? -1 : endpoint.port());
        this.path = endpoint.pathAndQuery();
        this.clock = clock;
        this.pool = PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(checked(names, endpoint.host(), destinations.of(endpoint)))
                .setDetachedSocketFactory(sockets)
                .setHappyEyeballsEnabled(true)
                .setConnectionFactory(_ -> new WebhookConnection())
                .setPoolConcurrencyPolicy(PoolConcurrencyPolicy.LAX)
                .setMaxConnPerRoute(Integer.MAX_VALUE)
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setSocketTimeout(Timeout.DISABLED)
                        // servers close idle connections at any time, and a request that meets this uses up an attempt
                        .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS)
                        .build())
                .build();
        this.client = HttpClients.createMinimal(pool);
    }

    /** The library also asks its resolver for literal addresses. */
    private static DnsResolver checked(DnsResolver names, String host, Destinations destinations) {
        return new SystemDefaultDnsResolver() {
            @Override
            public InetAddress[] resolve(String sameHost) throws UnknownHostException {
                InetAddress[] permitted = Arrays.stream(names.resolve(host))
                        .filter(destinations::permits)
                        .limit(MAX_ADDRESSES)
                        .toArray(InetAddress[]::new);
                if (permitted.length == 0) {
                    throw new SecurityException("the host has no address that " + Destinations.NETWORKS + " allows");
                }
                return permitted;
            }
        };
    }

    /** @param timeoutMs for the whole exchange */
    WebhookResponse post(Map<String, String> headers, ByteBuffer body, int timeoutMs) throws IOException {
        HttpPost post = new HttpPost(host.toURI() + path);
        headers.forEach(post::addHeader);
        byte[] bytes = new byte[body.remaining()];
        body.get(body.position(), bytes);
        post.setEntity(new ByteArrayEntity(bytes, null));
        Thread thread = Thread.currentThread();
        Future<?> timeout = Timeouts.after(TimeUnit.MILLISECONDS.toNanos(timeoutMs), () -> {
            synchronized (post) {
                if (post.cancel()) {
                    // a cancelled request would still try the other addresses
                    thread.interrupt();
                }
            }
        });
        try {
            return WebhookResponse.read(client.executeOpen(host, post, null), clock.wallMs());
        } catch (IOException | RuntimeException failure) {
            throw switch (failure) {
                case Exception _ when post.isCancelled() -> new SocketTimeoutException("no response in time");
                // its message quotes the response, which users must not see
                case ClientProtocolException _ -> new IOException("the response is not HTTP/1.1");
                case IOException broken -> broken;
                default -> new IOException(failure.getMessage(), failure);
            };
        } finally {
            timeout.cancel(false);
            synchronized (post) {
                // closes the connection unless the whole response was read
                if (!post.cancel()) {
                    var _ = Thread.interrupted();
                }
            }
        }
    }

    /** Closes the connections that have not been used for some seconds. */
    void closeIdle() {
        pool.closeIdle(MAX_IDLE);
    }

    /** Call after the last request. */
    @Override
    public void close() {
        pool.close();
    }
}
