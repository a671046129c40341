package io.jofka.node.tier.store;

import java.util.Optional;

final class TestBuckets {
    static final Bucket.Keys KEYS = new Bucket.Keys("testkey", "testsecret", "");
    static final Bucket.Connection DIRECT = new Bucket.Connection(true, Optional.empty(), Optional.empty());
    static final Bucket.Storage DEFAULT_STORAGE = new Bucket.Storage("", "", "");

    private TestBuckets() {}

    static Bucket at(String endpoint, Bucket.Connection connection) {
        return new Bucket("records", "", endpoint, "", Optional.of(() -> KEYS), connection, DEFAULT_STORAGE);
    }
}
