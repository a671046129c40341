package io.jofka.cli.backup;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Names of topics, in which {@code *} stands for any text. Without names, all topics are selected. */
public record TopicSelection(List<String> names) implements Predicate<String> {
    boolean isAll() {
        return names.isEmpty();
    }

    @Override
    public boolean test(String topic) {
        return isAll() || names.stream().anyMatch(name -> matches(name, topic));
    }

    private static boolean matches(String name, String topic) {
        return topic.matches(
                Arrays.stream(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    /** Throws if a name matches none of the topics, which are those of {@code owner}. */
    void check(List<String> topics, String owner) throws IOException {
        for (String name : names) {
            if (topics.stream().noneMatch(topic -> matches(name, topic))) {
                throw new IOException(owner + " has no topic that matches '" + name + "'.");
            }
        }
    }
}
