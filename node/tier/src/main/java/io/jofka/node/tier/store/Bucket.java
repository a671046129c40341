package io.jofka.node.tier.store;

import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

/**
 * Where a bucket is, and how to log in. Endpoint and region may be empty.
 *
 * @param prefix ends with a slash, or is empty
 * @param keys asked for each request; empty for the look-ups of the AWS SDK
 */
public record Bucket(
        String name,
        String prefix,
        String endpoint,
        String region,
        Optional<Supplier<Keys>> keys,
        Connection connection,
        Storage storage) {
    /** @param sessionToken empty for permanent keys */
    public record Keys(String accessKey, String secretKey, String sessionToken) {
        String redact(String text) {
            String hidden = sessionToken.isEmpty() ? text : text.replace(sessionToken, "***");
            return hidden.replace(secretKey, "***").replace(accessKey, "***");
        }

        @Override
        public String toString() {
            return "***";
        }
    }

    /**
     * @param isPathStyle whether an endpoint gets the bucket in the path instead of the host name
     * @param trust empty for the authorities that the JVM trusts
     */
    public record Connection(boolean isPathStyle, Optional<URI> proxy, Optional<TrustManager> trust) {}

    /** What each upload asks for. An empty value leaves it to the bucket. */
    public record Storage(String encryption, String kmsKey, String storageClass) {}

    static URI awsEndpoint(String region) {
        return URI.create("https://s3." + region + (region.startsWith("cn-") ? ".amazonaws.com.cn" : ".amazonaws.com"));
    }

    @Override
    public String toString() {
        return "s3://" + name + "/" + prefix + (endpoint.isEmpty() ? "" : " at " + endpoint);
    }
}
