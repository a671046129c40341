package io.jofka.node.records.read;

import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.exchange.DataLimits;

/**
 * How much to read, and which records.
 *
 * @param maxBytes bytes of batches to read from the log; at least one batch is always read
 * @param waitMs how long to wait if there are no records
 * @param group group of the reading member; empty for readers without a group
 */
public record ReadOptions(int maxRecords, int maxBytes, int waitMs, Isolation isolation, String group) {
    static final int DEFAULT_RECORDS = 500;
    static final int DEFAULT_BYTES = 4 << 20;
    public static final int MAX_WAIT_MS = 60_000;

    public static ReadOptions of(Parameters params, DataLimits limits) {
        return new ReadOptions(
                params.integer("maxRecords", 1, limits.maxReadRecords(), DEFAULT_RECORDS),
                params.integer("maxBytes", 1, limits.maxReadBytes(), DEFAULT_BYTES),
                params.integer("waitMs", 0, MAX_WAIT_MS, 0),
                isolation(params.choice("isolation", "readCommitted", "readCommitted", "readUncommitted")),
                "");
    }

    public static Isolation isolation(String name) {
        return name.equals("readUncommitted") ? Isolation.READ_UNCOMMITTED : Isolation.READ_COMMITTED;
    }

    public ReadOptions withWait(int milliseconds) {
        return new ReadOptions(maxRecords, maxBytes, milliseconds, isolation, group);
    }

    /** The same options for a member of a group. */
    public ReadOptions of(String memberGroup) {
        return new ReadOptions(maxRecords, maxBytes, waitMs, isolation, memberGroup);
    }

    ReadOptions withRecords(int records) {
        return new ReadOptions(records, maxBytes, waitMs, isolation, group);
    }
}
