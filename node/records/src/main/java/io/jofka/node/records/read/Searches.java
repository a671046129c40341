package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Takes over the reads that have a filter, bounds or another order. Optional results are empty for all others. */
public interface Searches {
    Set<String> PARAMETERS = Set.of(
            "keyEquals",
            "headerEquals",
            "deadLetterOf",
            "valueContains",
            "contains",
            "jsonPointer",
            "equals",
            "where",
            "order",
            "to",
            "timeoutMs");

    /** @param type media type of the response */
    record Request(
            ServerRequest http,
            Parameters params,
            TopicImage topic,
            String type,
            ReadOptions options,
            RecordFormat format) {}

    /**
     * @param cursor empty if the request has none
     * @param start where a plain read would start
     */
    Optional<PagedRead> topic(Request request, String cursor, Supplier<Positions> start);

    /** A search of the records that existed at its first request, oldest first, with or without filters. */
    PagedRead searchExisting(Request request, String cursor, Supplier<Positions> start);

    Optional<PagedRead> partition(Request request, TopicPartition partition);
}
