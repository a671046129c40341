package io.jofka.tests.streams;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.TestNode;
import java.util.ArrayList;
import java.util.List;

/** Reads the committed records of a topic over REST. */
final class Committed {
    private Committed() {}

    /** A member of each record, such as {@code value}, or the whole record for an empty name; in the order of partitions and offsets. */
    static List<String> all(TestNode node, String topic, String member) {
        List<String> values = new ArrayList<>();
        int partitions = node.api()
                .get("/topics/" + topic)
                .orFail()
                .json()
                .get("partitions")
                .asInt();
        for (int partition = 0; partition < partitions; partition++) {
            JsonNode page = null;
            while (page == null
                    || page.get("nextOffset").asLong()
                            < page.get("lastStableOffset").asLong()) {
                page = node.api()
                        .get("/topics/" + topic + "/partitions/" + partition
                                + "/records?format=text&maxRecords=10000&offset="
                                + (page == null
                                        ? "earliest"
                                        : page.get("nextOffset").asText()))
                        .orFail()
                        .json();
                page.get("records")
                        .forEach(record -> values.add(
                                member.isEmpty()
                                        ? record.toString()
                                        : record.path(member).isTextual()
                                                ? record.get(member).asText()
                                                : record.path(member).toString()));
            }
        }
        return values;
    }

    static List<String> values(TestNode node, String topic) {
        return all(node, topic, "value");
    }
}
