package io.jofka.node.records.search;

/** The timestamps that a search returns, in milliseconds since 1970. Both ends are inclusive. */
record TimeRange(long fromMs, long toMs) {
    static final TimeRange ALL = new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE);

    boolean contains(long timestampMs) {
        return timestampMs >= fromMs && timestampMs <= toMs;
    }
}
