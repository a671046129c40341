package io.jofka.tests.product.standby;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.jofka.tests.product.model.Model;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a link copies, as a user reads it at one site. */
record SiteView(Site site) {
    static final List<String> SUBJECTS = List.of("s1", "s2", "typed-key", "typed-value");

    /** The ids of the topics that links select, by name. */
    Map<String, String> topics() {
        Map<String, String> ids = new TreeMap<>();
        site.api()
                .get("/topics?internal=false")
                .path("items")
                .forEach(topic ->
                        ids.put(topic.path("name").asText(), topic.path("id").asText()));
        ids.keySet().removeIf(name -> !SiteLink.NAMES.contains(name));
        return ids;
    }

    /** For each partition; -1 if it is not known. */
    List<Long> offsets(String topic, String at) {
        return find("/topics/" + topic + "/offsets?isolation=readUncommitted&at=" + at)
                .path("offsets")
                .valueStream()
                .map(one -> one.path("offset").asLong(-1))
                .toList();
    }

    /** The given ends, or those of later records. The markers with which a failover aborts transactions do not count. */
    List<Long> endsOfRecords(String topic, List<Long> least) {
        List<Long> ends = new ArrayList<>(least);
        for (int partition = 0; partition < ends.size(); partition++) {
            String path =
                    "/topics/%s/partitions/%d/records?isolation=readUncommitted&offset=".formatted(topic, partition);
            long from = Math.max(ends.get(partition), offsets(topic, "earliest").get(partition));
            for (JsonNode record : site.api().get(path + from).path("records")) {
                ends.set(partition, record.path("offset").asLong() + 1);
            }
        }
        return ends;
    }

    /** By topic, and then by partition. */
    Map<String, Map<Integer, Long>> committed(String group) {
        Map<String, Map<Integer, Long>> offsets = new TreeMap<>();
        for (JsonNode one : find("/groups/" + group + "/offsets").path("items")) {
            offsets.computeIfAbsent(one.path("topic").asText(), _ -> new TreeMap<>())
                    .put(one.path("partition").asInt(), one.path("offset").asLong());
        }
        return offsets;
    }

    Set<Model.Right> rights() {
        return site.api()
                .get("/acls")
                .path("items")
                .valueStream()
                .map(acl -> new Model.Right(
                        acl.path("operation").asText(), acl.path("resourceName").asText()))
                .collect(Collectors.toSet());
    }

    /** The ids of the versions that are not deleted. */
    Map<Integer, Integer> versions(String subject) {
        Map<Integer, Integer> ids = new TreeMap<>();
        for (JsonNode version : find("//subjects/" + subject + "/versions")) {
            ids.put(
                    version.asInt(),
                    find("//subjects/" + subject + "/versions/" + version)
                            .path("id")
                            .asInt());
        }
        return ids;
    }

    /** Empty if the subject has none of its own. */
    String level(String subject) {
        return find("//config/" + subject).path("compatibilityLevel").asText();
    }

    String schema(int id) {
        return find("//schemas/ids/" + id).path("schema").asText();
    }

    /** A missing node for status 404. */
    private JsonNode find(String path) {
        Response response = site.api().send(Request.get(path));
        return response.status() == 404 ? MissingNode.getInstance() : response.orFail();
    }
}
