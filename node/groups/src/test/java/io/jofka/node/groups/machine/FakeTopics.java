package io.jofka.node.groups.machine;

import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.groups.message.StreamsSettings;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Topics of a test; a change gives another view. */
public record FakeTopics(List<Topic> topics, StreamsSettings streams) implements GroupTopics {
    public static final FakeTopics NONE = new FakeTopics(List.of());

    public FakeTopics(List<Topic> topics) {
        this(topics, StreamsSettings.DEFAULTS);
    }

    FakeTopics with(StreamsSettings settings) {
        return new FakeTopics(topics, settings);
    }

    @Override
    public StreamsSettings streams(String group) {
        return streams;
    }

    static UUID id(String name) {
        return new UUID(name.hashCode(), 1);
    }

    /** With a topic that was not there or had fewer partitions. */
    public FakeTopics with(String name, int partitions) {
        return with(new Topic(id(name), name, partitions, name.startsWith("__")));
    }

    FakeTopics with(Topic topic) {
        List<Topic> others = without(topic.name()).topics;
        return new FakeTopics(Stream.concat(others.stream(), Stream.of(topic)).toList(), streams);
    }

    public FakeTopics without(String name) {
        return new FakeTopics(
                topics.stream().filter(topic -> !topic.name().equals(name)).toList(), streams);
    }

    @Override
    public Optional<Topic> named(String name) {
        return topics.stream().filter(topic -> topic.name().equals(name)).findFirst();
    }

    @Override
    public Optional<Topic> withId(UUID id) {
        return topics.stream().filter(topic -> topic.id().equals(id)).findFirst();
    }

    @Override
    public Collection<Topic> all() {
        return topics;
    }
}
