package io.jofka.sdk.produce;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.util.ArrayList;
import java.util.List;

/**
 * The producer ids of a producer. All partitions share one; another is needed only when a partition has used up its
 * epochs.
 */
final class ProducerIds {
    private final Nodes nodes;
    private volatile List<Long> ids = List.of();

    ProducerIds(Nodes nodes) {
        this.nodes = nodes;
    }

    /** Returns the id with this index; requests it from a node the first time. */
    long id(int number) {
        List<Long> known = ids;
        if (number < known.size()) {
            return known.get(number);
        }
        synchronized (this) {
            List<Long> all = new ArrayList<>(ids);
            while (all.size() <= number) {
                all.add(request());
            }
            ids = List.copyOf(all);
            return all.get(number);
        }
    }

    private long request() {
        // an unused id does no harm, so the request may be repeated
        HttpResponse response =
                nodes.call(HttpRequest.of("POST", "/api/v1/producers").asRepeatable());
        try {
            if (Json.members(response.body()).get("producerId") instanceof Long id && id >= 0) {
                return id;
            }
        } catch (DataException _) {
            // not JSON, so not from a node
        }
        // without an id the leader would store every retry again
        throw new UnreachableException("The response has no producer id, so it does not come from a node.", null);
    }
}
