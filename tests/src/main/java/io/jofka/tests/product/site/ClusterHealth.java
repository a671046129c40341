package io.jofka.tests.product.site;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Whether a cluster has recovered, as one node sees it. */
final class ClusterHealth {
    private ClusterHealth() {}

    /** The first response that shows a node, voter or replica that is not in sync. */
    static Optional<String> obstacle(Api api, int node, int size) {
        Map<String, Predicate<JsonNode>> conditions = new LinkedHashMap<>();
        conditions.put(
                "/nodes",
                nodes -> nodes.path("items").findValuesAsText("fenced").equals(Collections.nCopies(size, "false")));
        // the voter of a lost disk lags until the node votes with its new one
        conditions.put(
                "/raft",
                raft -> raft.path("leader").asInt(-1) > 0
                        && raft.path("voters").findValuesAsText("lagRecords").equals(Collections.nCopies(size, "0")));
        conditions.put("/reassignments", moves -> moves.path("items").isEmpty());
        conditions.put(
                "/topics?internal=true",
                topics -> topics.path("items")
                        .valueStream()
                        .allMatch(topic -> topic.path("underReplicatedPartitions")
                                                .asInt()
                                        + topic.path("offlinePartitions").asInt()
                                == 0));
        for (Map.Entry<String, Predicate<JsonNode>> condition : conditions.entrySet()) {
            Response response = api.sendTo(node, Request.get(condition.getKey()));
            if (!response.isOk() || !condition.getValue().test(response.json())) {
                return Optional.of(response.toString());
            }
        }
        return Optional.empty();
    }
}
