package io.jofka.streams.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A topology as its tasks need it. Built by one thread, and not changed once the first task exists. */
public final class Plan {
    private static final int MAX_STATES = 50;

    private final String application;
    private final Map<String, Source> sources = new LinkedHashMap<>();
    private final Map<String, State<?>> states = new LinkedHashMap<>();
    private final Map<String, Lineage> internalTopics = new LinkedHashMap<>();
    private final Set<String> written = new LinkedHashSet<>();
    private final List<Copartitioning> copartitionings = new ArrayList<>();
    private final Set<String> dropped = new LinkedHashSet<>();
    private final Set<String> globals = new LinkedHashSet<>();
    /** Several members may run the same topology. */
    private volatile Map<String, TopicLimits> limits = Map.of();

    private int calls;
    private boolean mayBlock;
    private @Nullable Diagram diagram;

    /** Topics whose equal keys have to be in partitions of the same number, and the step that needs it. */
    public record Copartitioning(String step, Set<String> topics) {}

    public Plan(String application) {
        if (!application.matches("[A-Za-z0-9._-]{1,100}")) {
            throw new IllegalArgumentException("The name of an application has 1 to 100 letters, digits, '.', '_' and"
                    + " '-'; '" + application + "' does not.");
        }
        this.application = application;
        sources.put(resentTopic(), new Source(resentTopic()));
        internalTopics.put(resentTopic(), Lineage.NONE);
    }

    public String application() {
        return application;
    }

    /** The topic with the rows and positions of all tasks. */
    public String stateTopic() {
        return application + ".state";
    }

    /** The topic with the records that could not be handled. */
    public String errorTopic() {
        return application + ".errors";
    }

    /** The topic with records that could not be handled and are given to the application again. */
    public String resentTopic() {
        return application + ".resent";
    }

    public Source source(String topic) {
        return sources.computeIfAbsent(topic, Source::new);
    }

    /** All topics that are read. */
    public Map<String, Source> sources() {
        return sources;
    }

    /** Adds a state. Its name must be new. */
    public <V> State<V> add(State<V> state) {
        if (states.containsKey(state.name())) {
            throw new IllegalArgumentException(
                    "Two states are called '" + state.name() + "'. Give one of them another name.");
        }
        if (states.size() == MAX_STATES) {
            throw new IllegalArgumentException("A topology has at most " + MAX_STATES + " states.");
        }
        states.put(state.name(), state);
        return state;
    }

    public Map<String, State<?>> states() {
        return states;
    }

    /** Whether a step depends on the passing of time. */
    public boolean hasTimers() {
        return states.values().stream().anyMatch(state -> state.callback() != null);
    }

    /** Notes that records of these topics lead to records in another one. */
    public void addOutput(String topic, boolean isOwn, Lineage from) {
        written.add(topic);
        if (isOwn) {
            internalTopics.merge(topic, from, Lineage::and);
        }
    }

    /** Topics that the application creates, each with the topics that its records come from. */
    public Map<String, Lineage> internalTopics() {
        return internalTopics;
    }

    /** What determines the watermark of a repartition topic. In a loop, that is what enters the loop: the rest waits for this watermark. */
    Lineage upstream(String topic) {
        Set<String> loop = sourcesOf(topic).stream()
                .filter(other -> sourcesOf(other).contains(topic))
                .collect(Collectors.toSet());
        return loop.stream()
                .map(internalTopics::get)
                .reduce(internalTopics.getOrDefault(topic, Lineage.NONE), Lineage::and)
                .without(loop);
    }

    /** The topics whose records lead to records in this one, through any number of repartition topics. */
    private Set<String> sourcesOf(String topic) {
        Set<String> found = new HashSet<>();
        for (Deque<String> open = new ArrayDeque<>(List.of(topic)); !open.isEmpty(); ) {
            internalTopics.getOrDefault(open.remove(), Lineage.NONE).topics().stream()
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    /** The topics of other programs whose records lead to the events of a stream. */
    List<Source> externalSources(Lineage lineage) {
        Set<String> topics = new HashSet<>(lineage.topics());
        lineage.topics().forEach(topic -> topics.addAll(sourcesOf(topic)));
        topics.removeAll(internalTopics.keySet());
        return sources.values().stream()
                .filter(source -> topics.contains(source.topic()))
                .toList();
    }

    /** Whether the keys of this topic have rows in a state, so that its number of partitions must not change. */
    public boolean hasKeysInState(String topic) {
        return states.values().stream()
                .anyMatch(state -> state.lineage().topics().contains(topic));
    }

    /** All topics that are written. */
    public Set<String> written() {
        return written;
    }

    /** Notes which records a topic accepts. */
    public synchronized void setLimits(String topic, TopicLimits accepted) {
        Map<String, TopicLimits> all = new LinkedHashMap<>(limits);
        all.put(topic, accepted);
        limits = all;
    }

    /** Which records a topic is known to accept. */
    public TopicLimits limits(String topic) {
        return limits.getOrDefault(topic, TopicLimits.UNKNOWN);
    }

    /** Adds a topic that every member reads whole. */
    public void global(String topic) {
        globals.add(topic);
    }

    /** The topics that every member reads whole. */
    public Set<String> globals() {
        return globals;
    }

    /** Notes that a step may wait for minutes: for other servers, or before it is tried again. */
    public void noteBlockingStep() {
        mayBlock = true;
    }

    /** Whether steps may wait for minutes, and a commit with them. */
    public boolean mayBlock() {
        return mayBlock;
    }

    /** Returns the number of a new call. */
    public int nextCall() {
        noteBlockingStep();
        return calls++;
    }

    public void copartition(String step, Set<String> topics) {
        copartitionings.add(new Copartitioning(step, Set.copyOf(topics)));
    }

    public List<Copartitioning> copartitionings() {
        return copartitionings;
    }

    /** Lets a state that is no longer in the topology be deleted. */
    public void drop(String state) {
        dropped.add(state);
    }

    Set<String> dropped() {
        return dropped;
    }

    /** The steps as points and arrows. Call it when the topology is complete. */
    public synchronized Diagram diagram() {
        Diagram known = diagram;
        if (known == null) {
            known = new Diagram(this);
            diagram = known;
        }
        return known;
    }
}
