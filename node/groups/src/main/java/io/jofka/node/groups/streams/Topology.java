package io.jofka.node.groups.streams;

import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.BytesOut;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The topology of an application, as its members describe it. Members that list the same parts in another order have
 * equal topologies. The number of a subtopology is its place in {@code subtopologies}.
 *
 * @param epoch chosen by the application, to tell its versions apart
 */
public record Topology(int epoch, List<Subtopology> subtopologies) {
    /** Without tasks: of a group whose topology is lost. */
    public static final Topology NONE = new Topology(0, List.of());

    public Topology {
        subtopologies = subtopologies.stream()
                .sorted(Comparator.comparing(Subtopology::id))
                .toList();
    }

    /**
     * A part of the topology that is connected without topics. It has a task for each partition number of its sources.
     *
     * @param sources topics that it reads and that the user creates
     * @param sinks repartition topics that it writes
     * @param repartitions repartition topics that it reads
     * @param changelogs topics that keep its state
     * @param copartitions sets of topics that it reads and that must have equal numbers of partitions
     */
    public record Subtopology(
            String id,
            List<String> sources,
            List<String> sinks,
            List<InternalTopic> repartitions,
            List<InternalTopic> changelogs,
            List<List<String>> copartitions) {
        public Subtopology {
            sources = sorted(sources);
            sinks = sorted(sinks);
            repartitions = byName(repartitions);
            changelogs = byName(changelogs);
            copartitions = copartitions.stream()
                    .map(Subtopology::sorted)
                    .sorted(Comparator.comparing(List::toString))
                    .toList();
        }

        /** All topics whose records its tasks process. */
        public Stream<String> reads() {
            return Stream.concat(sources.stream(), repartitions.stream().map(InternalTopic::name))
                    .distinct();
        }

        private static List<String> sorted(List<String> names) {
            return names.stream().distinct().sorted().toList();
        }

        private static List<InternalTopic> byName(List<InternalTopic> topics) {
            return topics.stream()
                    .sorted(Comparator.comparing(InternalTopic::name))
                    .toList();
        }
    }

    /**
     * A topic that belongs to the application.
     *
     * @param partitions 0: as many as the topology needs
     * @param replicas 0: the default
     */
    public record InternalTopic(String name, int partitions, int replicas, Map<String, String> configs) {
        public InternalTopic {
            configs = Map.copyOf(configs);
        }

        InternalTopic with(int count) {
            return new InternalTopic(name, count, replicas, configs);
        }

        public void write(BytesOut out) {
            out.text(name)
                    .number(partitions)
                    .number(replicas)
                    .list(
                            new TreeMap<>(configs).entrySet(),
                            (to, config) -> to.text(config.getKey()).text(config.getValue()));
        }

        public static InternalTopic read(BytesIn in) {
            String name = in.text();
            int partitions = in.integer();
            int replicas = in.integer();
            Map<String, String> configs = new TreeMap<>();
            in.list(from -> Map.entry(from.text(), from.text()))
                    .forEach(config -> configs.put(config.getKey(), config.getValue()));
            return new InternalTopic(name, partitions, replicas, configs);
        }
    }

    public void write(BytesOut out) {
        out.number(epoch)
                .list(
                        subtopologies,
                        (to, one) -> to.text(one.id)
                                .texts(one.sources)
                                .texts(one.sinks)
                                .list(one.repartitions, (list, topic) -> topic.write(list))
                                .list(one.changelogs, (list, topic) -> topic.write(list))
                                .list(one.copartitions, BytesOut::texts));
    }

    public static Topology read(BytesIn in) {
        return new Topology(
                in.integer(),
                in.list(from -> new Subtopology(
                        from.text(),
                        from.texts(),
                        from.texts(),
                        from.list(InternalTopic::read),
                        from.list(InternalTopic::read),
                        from.list(BytesIn::texts))));
    }
}
