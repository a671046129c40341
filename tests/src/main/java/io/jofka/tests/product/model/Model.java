package io.jofka.tests.product.model;

import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** All facts about a cluster. */
public final class Model {
    /** An ACL that allows the ordinary user an operation on a topic. */
    public record Right(String operation, String topic) {}

    private final InstantSource calendar;
    private final Map<String, TopicFacts> topics = new TreeMap<>();
    private final Map<String, ReaderFacts> groups = new TreeMap<>();
    private final Map<String, QueueFacts> queues = new TreeMap<>();
    private final Set<Right> rights = new HashSet<>();
    private final Set<String> deletedNames = new HashSet<>();
    private final List<BackupFacts> backups = new ArrayList<>();
    private int changes;

    public Model(InstantSource calendar) {
        this.calendar = calendar;
    }

    public Optional<TopicFacts> topic(String name) {
        return Optional.ofNullable(topics.get(name));
    }

    /** The topic from which a client has got records. */
    public TopicFacts topicThatWasRead(String name) {
        return topic(name).orElseThrow(() -> Rule.INVISIBLE.violation("the deleted topic " + name + " has records"));
    }

    public List<TopicFacts> topics() {
        return List.copyOf(topics.values());
    }

    public void createTopic(String name, int partitions, TopicFacts.Cleanup cleanup) {
        topics.put(name, new TopicFacts(name, partitions, cleanup, calendar));
        noteChange();
    }

    public void deleteTopic(String name) {
        topics.remove(name);
        deletedNames.add(name);
        noteChange();
    }

    /** Notes that a backup has all that was acknowledged so far. */
    public void backUp(Instant time, Optional<Path> folder) {
        Map<String, TopicFacts> saved = new TreeMap<>();
        topics.forEach((name, topic) -> saved.put(name, topic.copy(name)));
        Map<List<Object>, Map<RecordFacts, String>> outcomes = new HashMap<>();
        queues.values()
                .forEach(queue -> topic(queue.topicName())
                        .ifPresent(topic -> outcomes.put(List.of(queue, topic), queue.outcomes())));
        backups.add(new BackupFacts(time, folder, saved, outcomes));
    }

    /** Oldest first. */
    public List<BackupFacts> backups() {
        return backups;
    }

    public void restoreTopic(TopicFacts topic) {
        topics.put(topic.name(), topic);
        queues.replaceAll((name, queue) -> queue.topicName().equals(topic.name())
                ? new QueueFacts(name, topic.name(), Optional.of(topic))
                : queue);
        noteChange();
    }

    /** The clients have moved to the other site, whose backups the plan does not know. A queue moves only with its topic. */
    public void switchSites() {
        backups.clear();
        groups.values().forEach(ReaderFacts::forgetSubscriptions);
        topics.values().forEach(TopicFacts::switchSites);
        queues.values().removeIf(queue -> !topics.containsKey(queue.topicName()));
        noteChange();
    }

    public boolean wasDeleted(String name) {
        return deletedNames.contains(name);
    }

    public ReaderFacts group(String name) {
        return groups.computeIfAbsent(name, _ -> new ReaderFacts("the group " + name, calendar));
    }

    public Map<String, QueueFacts> queues() {
        return queues;
    }

    public boolean isInQueue(TopicFacts topic) {
        return queues.values().stream().anyMatch(queue -> queue.topicName().equals(topic.name()));
    }

    public Set<Right> rights() {
        return rights;
    }

    /** A topic has changed or time has passed, which may end the transactions and producers that exist now. */
    public void noteChange() {
        changes++;
    }

    public int changes() {
        return changes;
    }
}
