package io.jofka.node.records.produce;

import io.jofka.node.rest.data.exchange.RequestBody;

/** A request body format: converts the body to records. */
@FunctionalInterface
public interface RecordSource {
    /** Adds all records or throws a problem. May be called more than once for the same body. */
    void read(RequestBody body, BatchCollector into);
}
