package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.model.ReaderFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Reads records with REST. */
public final class RestReads {
    private RestReads() {}

    public static SeenRecord seen(JsonNode record) {
        return new SeenRecord(
                record.at("/headers/0/value").asText(),
                record.path("partition").asInt(),
                record.path("offset").asLong(),
                record.path("timestampMs").asLong(),
                record.path("key").textValue(),
                record.path("value").textValue());
    }

    /** Waits until the transactions that have ended no longer hold readers back. */
    public static void awaitEndedTransactions(World world, TopicFacts topic) {
        String path = "/topics/" + topic.name() + "/offsets?at=latest&isolation=";
        world.site().repeatUntil(() -> "a transaction that has ended holds back " + topic.name(), () -> {
            JsonNode ends = world.api().get(path + "readUncommitted").path("offsets");
            JsonNode stable = world.api().get(path + "readCommitted").path("offsets");
            return IntStream.range(0, topic.partitions())
                    .allMatch(partition -> ends.path(partition).has("offset")
                            && stable.path(partition).has("offset")
                            && (topic.hasRunningTransaction(partition)
                                    || stable.path(partition).path("offset").asLong()
                                            >= ends.path(partition)
                                                    .path("offset")
                                                    .asLong()));
        });
    }

    /** Passes on each page up to the end of the topic, and returns the last cursor. */
    public static String pages(World world, String path, Optional<String> cursor, Consumer<JsonNode> reader) {
        List<String> cursors = new ArrayList<>(cursor.stream().toList());
        world.site().repeatUntil(() -> path + " does not reach the end", () -> {
            JsonNode page = world.api().get(path + (cursors.isEmpty() ? "" : "&cursor=" + cursors.getLast()));
            cursors.add(page.path("cursor").asText());
            reader.accept(page);
            return page.path("atEnd").asBoolean();
        });
        return cursors.getLast();
    }

    /** All records of a topic that the given parameters select. */
    public static List<RecordFacts> all(World world, TopicFacts topic, String parameters) {
        awaitEndedTransactions(world, topic);
        List<RecordFacts> read = new ArrayList<>();
        pages(
                world,
                "/topics/" + topic.name() + "/records?maxRecords=1000" + parameters,
                Optional.empty(),
                page -> page.path("records").forEach(record -> read.add(topic.observeCurrent(seen(record)))));
        return read;
    }

    /** Checks a page of a cursor or of a member. */
    public static void receive(JsonNode page, ReaderFacts reader, Function<JsonNode, TopicFacts> topicOf) {
        for (JsonNode gap : page.path("lagged")) {
            reader.receiveGap(
                    topicOf.apply(gap),
                    gap.path("partition").asInt(),
                    gap.path("fromOffset").asLong(),
                    gap.path("toOffset").asLong());
        }
        page.path("records").forEach(record -> reader.receive(topicOf.apply(record), seen(record), true));
    }
}
