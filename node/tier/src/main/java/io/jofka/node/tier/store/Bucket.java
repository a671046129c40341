package io.jofka.node.tier.store;

/**
 * Where a bucket is, and how to log in. Endpoint and region may be empty; empty keys mean the look-ups of the AWS SDK.
 *
 * @param prefix ends with a slash, or is empty
 */
public record Bucket(String name, String prefix, String endpoint, String region, String accessKey, String secretKey) {
    @Override
    public String toString() {
        return "s3://" + name + "/" + prefix + (endpoint.isEmpty() ? "" : " at " + endpoint);
    }
}
