package io.jofka.node.tier.store;

import java.util.Optional;
import javax.net.ssl.TrustManager;

/**
 * Where a bucket is, and how to log in. Endpoint and region may be empty; empty keys mean the look-ups of the AWS SDK.
 *
 * @param prefix ends with a slash, or is empty
 * @param trust empty for the authorities that the JVM trusts
 */
public record Bucket(
        String name,
        String prefix,
        String endpoint,
        String region,
        String accessKey,
        String secretKey,
        Optional<TrustManager> trust) {
    @Override
    public String toString() {
        return "s3://" + name + "/" + prefix + (endpoint.isEmpty() ? "" : " at " + endpoint);
    }
}
