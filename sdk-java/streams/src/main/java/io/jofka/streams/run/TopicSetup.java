package io.jofka.streams.run;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Topic;
import io.jofka.api.model.TopicPatch;
import io.jofka.api.model.TopicSpec;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.ProblemException;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.engine.TopicLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the topics of an application and creates its own. */
final class TopicSetup {
    /** More tasks than this need more than one application. */
    private static final int MAX_TASKS = 1000;

    private static final String AHEAD = "message.timestamp.after.max.ms";
    private static final String MAX_BYTES = "max.message.bytes";
    private static final String DEFAULT_MAX_BYTES = "1048588";
    private static final long DEFAULT_AHEAD_MS = Duration.ofHours(1).toMillis();
    /** As large as a record can be, since the topics that are read may have been given any limit. */
    private static final Map<String, @Nullable Object> LARGE = Map.of(MAX_BYTES, TopicLimits.MAX_BATCH_BYTES);
    /** Local copies of rows rely on the time for which deletions are kept. */
    private static final Map<String, @Nullable Object> STATE = with(
            LARGE,
            Map.of(
                    "cleanup.policy",
                    List.of("compact"),
                    "delete.retention.ms",
                    StateDirectories.MAX_AGE.multipliedBy(2).toMillis()));

    /** Dead letters wait for a fix as long as the dead jobs of a queue do. */
    private static final Map<String, @Nullable Object> ERRORS =
            with(LARGE, Map.of("retention.ms", Duration.ofDays(30).toMillis()));

    private static final Map<String, @Nullable Object> INTERNAL_CONFIGS = with(
            LARGE,
            Map.of(
                    "cleanup.policy",
                    List.of("delete"),
                    "retention.ms",
                    -1,
                    AHEAD,
                    Instant.parse("9999-12-31T00:00:00Z").toEpochMilli()));

    /** Settings that decide with the number of replicas how safe records are. */
    private static final List<String> DURABILITY_KEYS = List.of("min.insync.replicas", "durability");

    private final TopicAdmin topics;
    private final Plan plan;
    /** Of the topics that are read, the one with the most replicas. */
    private @Nullable Topic mostReplicated;

    private final Map<String, Integer> partitions = new HashMap<>();
    /** The topics that the application does not own, as they were last seen. */
    private final Map<String, Topic> seen = new HashMap<>();

    /**
     * What a task needs to know.
     *
     * @param stateId id of the state topic, which is another one if it was created again
     * @param partitions number of partitions of each topic that is read
     */
    record Layout(int tasks, String stateId, Map<String, Integer> partitions) {}

    TopicSetup(TopicAdmin topics, Plan plan) {
        this.topics = topics;
        this.plan = plan;
    }

    private static Map<String, @Nullable Object> with(
            Map<String, @Nullable Object> some, Map<String, @Nullable Object> others) {
        Map<String, @Nullable Object> all = new HashMap<>(some);
        all.putAll(others);
        return Map.copyOf(all);
    }

    /** Throws a {@link TaskFailure} that says what to change if the topics do not suit the topology. */
    Layout prepare() {
        checkExternal();
        int largest =
                partitions.values().stream().mapToInt(Integer::intValue).max().orElse(1);
        if (largest > MAX_TASKS) {
            throw new TaskFailure("An application reads at most " + MAX_TASKS + " partitions of a topic.", null);
        }
        Topic state = create(plan.stateTopic(), largest, STATE);
        if (state.partitions() < largest) {
            state = grow(state, largest);
        }
        int tasks = state.partitions();
        for (String own : plan.internalTopics().keySet()) {
            Topic topic = create(own, tasks, INTERNAL_CONFIGS);
            if (topic.partitions() < tasks) {
                topic = topics.update(own, new TopicPatch(tasks, null));
            }
            partitions.put(own, topic.partitions());
            noteLimits(topic);
        }
        create(plan.errorTopic(), tasks, ERRORS);
        plan.copartitionings().forEach(this::check);
        return new Layout(tasks, state.id().toString(), Map.copyOf(partitions));
    }

    private void checkExternal() {
        Set<String> external = new TreeSet<>(plan.sources().keySet());
        external.addAll(plan.written());
        external.addAll(plan.globals());
        external.removeAll(plan.internalTopics().keySet());
        Set<String> missing = new TreeSet<>();
        for (String name : external) {
            Optional<Topic> topic = find(name);
            if (topic.isEmpty()) {
                missing.add(name);
                continue;
            }
            noteLimits(topic.get());
            seen.put(name, topic.get());
            if (plan.sources().containsKey(name)) {
                partitions.put(name, topic.get().partitions());
                if (mostReplicated == null || topic.get().replicationFactor() > mostReplicated.replicationFactor()) {
                    mostReplicated = topic.get();
                }
            }
        }
        if (!missing.isEmpty()) {
            String names = missing.stream().map(name -> "'" + name + "'").collect(Collectors.joining(", "));
            throw new TaskFailure(
                    (missing.size() == 1 ? "Topic " + names + " does not exist" : "Topics " + names + " do not exist")
                            + ". Create what the application reads and writes before you start it.",
                    null);
        }
    }

    private void noteLimits(Topic topic) {
        plan.setLimits(topic.name(), limits(topic.configs()));
    }

    private static TopicLimits limits(Map<String, String> configs) {
        return new TopicLimits(
                Long.parseLong(configs.getOrDefault(AHEAD, Long.toString(DEFAULT_AHEAD_MS))),
                Math.min(
                        TopicLimits.MAX_BATCH_BYTES,
                        Integer.parseInt(configs.getOrDefault(MAX_BYTES, Integer.toString(Integer.MAX_VALUE)))),
                configs.getOrDefault("cleanup.policy", "").contains("compact"));
    }

    /**
     * After a topic has rejected a result: adds the cluster's defaults to the limits of all outputs. That is not done at
     * the start, since it needs a right that most applications do without.
     */
    void loadEffectiveLimits() {
        for (String name : plan.written()) {
            Map<String, String> configs = new HashMap<>(Map.of(MAX_BYTES, DEFAULT_MAX_BYTES));
            try {
                topics.configs(name).forEach(config -> configs.put(config.name(), config.value()));
            } catch (ProblemException e) {
                find(name).ifPresent(topic -> configs.putAll(topic.configs()));
            }
            plan.setLimits(name, limits(configs));
        }
    }

    /** Throws if a topic that is read has got partitions that no task reads. Notes new limits. */
    void checkChanges() {
        for (Topic before : List.copyOf(seen.values())) {
            Topic now = find(before.name()).orElse(before);
            boolean isRead =
                    plan.sources().containsKey(now.name()) || plan.globals().contains(now.name());
            if (isRead && now.partitions() > before.partitions()) {
                boolean needsNewState = plan.hasKeysInState(now.name())
                        || (!plan.states().isEmpty()
                                && plan.sources().containsKey(now.name())
                                && now.partitions()
                                        > topics.get(plan.stateTopic()).partitions());
                throw needsNewState
                        ? TaskFailure.keysHaveMoved(now.name(), now.partitions(), before.partitions())
                        : new TaskFailure(
                                "Topic " + now.name() + " now has " + now.partitions() + " partitions instead of "
                                        + before.partitions()
                                        + ". Start the application again, so that it reads all of them.",
                                null);
            }
            if (plan.globals().contains(now.name()) && !now.id().equals(before.id())) {
                throw new TaskFailure(
                        "Topic " + now.name()
                                + " was restored or created again. Start the application again, so that it reloads the global table.",
                        null);
            }
            if (isRead && !now.id().equals(before.id())) {
                System.getLogger("io.jofka.streams")
                        .log(
                                System.Logger.Level.WARNING,
                                "Topic {0} was deleted and created again while {1} was running.",
                                now.name(),
                                plan.application());
            }
            if (now.changedIndex() != before.changedIndex()) {
                seen.put(now.name(), now);
                noteLimits(now);
            }
        }
    }

    private Optional<Topic> find(String name) {
        try {
            return Optional.of(topics.get(name));
        } catch (ProblemException e) {
            if (e.is(Fault.UNKNOWN_TOPIC_OR_PARTITION)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Creates a topic that is as safe as those that are read. */
    private Topic create(String name, int count, Map<String, @Nullable Object> configs) {
        Optional<Topic> known = find(name);
        if (known.isPresent()) {
            return known.get();
        }
        Map<String, @Nullable Object> all = new HashMap<>(configs);
        Topic like = mostReplicated;
        if (like != null) {
            all.putAll(like.configs());
            all.keySet().removeIf(key -> !configs.containsKey(key) && !DURABILITY_KEYS.contains(key));
            all.putAll(configs);
        }
        Integer replicas = like == null ? null : like.replicationFactor();
        try {
            return topics.create(new TopicSpec(name, count, replicas, null, all));
        } catch (ProblemException e) {
            if (e.is(Fault.TOPIC_ALREADY_EXISTS)) {
                return topics.get(name);
            }
            throw e;
        }
    }

    /** Adds partitions for a stateless topology. Throws for a stateful one, whose keys would move to other tasks. */
    private Topic grow(Topic state, int count) {
        if (!plan.states().isEmpty()) {
            throw TaskFailure.keysHaveMoved("A topic of " + plan.application(), count, state.partitions());
        }
        return topics.update(state.name(), new TopicPatch(count, null));
    }

    private void check(Plan.Copartitioning copartitioning) {
        Set<Integer> counts = copartitioning.topics().stream()
                .map(topic -> partitions.getOrDefault(topic, 0))
                .collect(Collectors.toSet());
        if (counts.size() > 1) {
            String found = new TreeSet<>(copartitioning.topics())
                    .stream()
                            .map(topic -> topic + " has " + partitions.get(topic) + " partitions")
                            .collect(Collectors.joining(" and "));
            throw new TaskFailure(
                    found + ": equal keys would not meet in '" + copartitioning.step()
                            + "'. Give them the same number of partitions, or repartition the stream with fewer by through(Topic.own(...)).",
                    null);
        }
    }
}
