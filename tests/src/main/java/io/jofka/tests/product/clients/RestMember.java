package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.model.Certainty;
import io.jofka.tests.product.model.ReaderFacts;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The one REST member of a group. The group {@code late} starts at the latest offset, any other at the earliest. */
public final class RestMember {
    private static final int SESSION_MS = 1_800_000;
    private static final String NAME = "member";
    private static final String FENCED = "unknown-member-id|fenced-member-epoch|fenced-instance-id";

    private final World world;
    private final String group;
    private final ReaderFacts facts;
    private List<String> topics = List.of();

    private @Nullable String cursor;

    private RestMember(World world, String group) {
        this.world = world;
        this.group = group;
        this.facts = world.model().group(group);
    }

    public static RestMember of(World world, String group) {
        return world.client(RestMember.class, group, () -> new RestMember(world, group));
    }

    public boolean startsAtEnd() {
        return group.equals("late");
    }

    /** Those of the last subscription. */
    public List<String> topics() {
        return topics;
    }

    public boolean hasJoined() {
        return cursor != null;
    }

    private String path() {
        return "/groups/" + group + "/members/" + NAME;
    }

    /** Replaces the member, unless it has this subscription. */
    public void subscribe(List<String> names) {
        if (hasJoined() && topics.equals(names)) {
            return;
        }
        leave();
        topics = names;
        join();
    }

    /** A second process joins with the name of the member. The first one can then neither read nor commit. */
    public void replace() {
        String old = cursor();
        facts.leave();
        join();
        for (String operation : List.of("/poll", "/commit")) {
            Response response = world.api().send(Request.post(path() + operation, Map.of("cursor", old)));
            Rule.REPEATED.check(!response.isOk(), () -> "two processes have one member name: " + response);
            response.expect(false, FENCED);
        }
    }

    private void join() {
        existingTopics().forEach(topic -> RestReads.awaitEndedTransactions(world, topic));
        KafkaClients.awaitMetadata(world);
        Request join = Request.put(
                path(),
                Map.of(
                        "topics",
                        topics,
                        "sessionTimeoutMs",
                        SESSION_MS,
                        "autoOffsetReset",
                        startsAtEnd() ? "latest" : "earliest"));
        cursor = world.api().send(join).orFail().path("cursor").asText();
        if (startsAtEnd()) {
            topics.forEach(topic -> facts.subscribeAtEnd(topic, world.model().topic(topic)));
        }
    }

    private List<TopicFacts> existingTopics() {
        return topics.stream()
                .flatMap(topic -> world.model().topic(topic).stream())
                .toList();
    }

    /** Polls once, and returns whether the member has all partitions and is at their ends. */
    public boolean poll(int maxRecords, boolean commits) {
        subscribe(topics);
        KafkaClients.awaitMetadata(world);
        Response response = world.api()
                .send(Request.post(
                        path() + "/poll",
                        Map.of(
                                "cursor",
                                cursor(),
                                "maxRecords",
                                maxRecords,
                                "waitMs",
                                0,
                                "ack",
                                commits ? "auto" : "none")));
        if (!continuesAfter(response, commits)) {
            return false;
        }
        JsonNode page = response.json();
        RestReads.receive(
                page,
                facts,
                item -> world.model().topicThatWasRead(item.path("topic").asText()));
        int assigned = page.path("assignment")
                .valueStream()
                .mapToInt(topic -> topic.path("partitions").size())
                .sum();
        return page.path("atEnd").asBoolean()
                && assigned
                        == existingTopics().stream()
                                .mapToInt(TopicFacts::partitions)
                                .sum();
    }

    /** Reads all that is left. */
    public void catchUp() {
        existingTopics().forEach(topic -> RestReads.awaitEndedTransactions(world, topic));
        world.site().repeatUntil(() -> "the group " + group + " does not reach the end", () -> poll(1_000, true));
        existingTopics().forEach(facts::reachEnd);
    }

    public void commit() {
        continuesAfter(world.api().send(Request.post(path() + "/commit", Map.of("cursor", cursor()))), true);
    }

    /** Adds the position to the owner's running transaction, and ends that. */
    public void commitInTransaction(TransactionOwner owner, boolean commits) {
        boolean isAdded = owner.sendOffsets(group, NAME, cursor()).isOk();
        if (!isAdded) {
            owner.takeOver();
            leave();
        } else if (owner.end(commits)) {
            facts.commit(Certainty.CERTAIN);
        }
    }

    private String cursor() {
        return Objects.requireNonNull(cursor);
    }

    private boolean continuesAfter(Response response, boolean commits) {
        if (commits) {
            facts.commit(response.isOk() ? Certainty.CERTAIN : Certainty.OPEN);
        }
        if (response.isOk()) {
            cursor = response.json().path("cursor").asText();
        } else {
            response.expect(false, FENCED);
            leave();
        }
        return response.isOk();
    }

    public void leave() {
        if (hasJoined()) {
            Response response = world.api().send(Request.delete(path()));
            if (!response.isOk()) {
                response.expect(false, "unknown-member-id");
            }
            cursor = null;
            facts.leave();
        }
    }
}
