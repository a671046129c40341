package io.jofka.node.backup.sim;

import io.jofka.node.broker.TransactionMarkers;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.transactions.coordinator.SimulatedGate;
import io.jofka.node.transactions.machine.TransactionAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;

/** The clients and leaders of the cluster that is backed up. Each topic has one partition. */
final class BackupWorkload {
    static final String EVENTS = "events";
    static final String RESULTS = "results";
    static final String TOTALS = "totals";
    static final String TIERED = "archive";
    static final String COPIES = "copies";
    static final List<String> TOPICS = List.of(EVENTS, RESULTS, TOTALS, TIERED, COPIES);
    static final String COPIER = "copier";
    static final long TOMBSTONE_MS = 200_000;

    /** @param offsets of its records, by topic */
    record Attempt(String group, long input, boolean commits, Map<String, Long> offsets) {}

    /** The offsets of the records for the start and the end of a request with a key, and of its event. */
    static final class Request {
        long startOffset;
        long event = Long.MAX_VALUE;
        long endOffset = -1;
    }

    final List<Attempt> attempts = new ArrayList<>();
    final List<Request> requests = new ArrayList<>();
    /** By event: the offset of the record that the copier, or a worker of the queue, has written for it. */
    final NavigableMap<Long, Long> copied = new TreeMap<>();

    final NavigableMap<Long, Long> worked = new TreeMap<>();
    final SimulatedGate gate;
    private final BackupWorld world;
    private final BackupSite site;
    private final Map<String, Processor> processors = new TreeMap<>();
    private final Deque<Runnable> requestSteps = new ArrayDeque<>();

    BackupWorkload(BackupWorld world, BackupSite site) {
        this.world = world;
        this.site = site;
        this.gate = new SimulatedGate(
                site.cluster.platform(),
                (id, done) -> Objects.requireNonNull(processors.get(id)).writeMarkers(done),
                world::after);
        Map<String, Map<String, String>> configs = Map.of(
                TIERED,
                Map.of("remote.storage.enable", "true"),
                TOTALS,
                Map.of("cleanup.policy", "compact", "delete.retention.ms", Long.toString(TOMBSTONE_MS)));
        TOPICS.forEach(name -> MachineFixture.accepted(
                site.metadata.create(site.metadata.topic(name, configs.getOrDefault(name, Map.of())))));
        for (String name : List.of(TransactionMarkers.COORDINATOR_TOPIC, IdempotencyConfig.TOPIC)) {
            UUID id = site.cluster.platform().node().random().nextUuid();
            site.metadata.replay(new MetadataRecord.Topic(name, id, true, -1, -1));
            // on the other node, so that backups reach the coordinator over the network
            site.metadata.replay(new MetadataRecord.Partition(
                    id, new PartitionImage(0, List.of(2), List.of(2), List.of(), 2, 0, 0)));
        }
        site.setRow(
                "queues",
                "jobs",
                Definition.newBuilder()
                        .addSources(Source.newBuilder().setTopic(EVENTS))
                        .build()
                        .toByteString());
        List.of("first", "second").forEach(name -> processors.put(name, new Processor(name, processors.size())));
        processors.values().forEach(one -> world.actors.addAll(Collections.nCopies(3, one::step)));
        world.actors.addAll(
                List.of(this::produce, this::produce, this::copy, this::work, this::clean, this::moveLeader));
    }

    private void moveLeader() {
        if (world.oneIn(12)) {
            String name = world.oneIn(2) ? TransactionMarkers.COORDINATOR_TOPIC : world.any(TOPICS);
            Optional<List<Integer>> same = Optional.empty();
            int leader = site.current().partition(site.id(name)).orElseThrow().leader();
            site.metadata.replay(new MetadataRecord.PartitionChange(
                    site.id(name).topicId(), 0, same, same, same, OptionalInt.of(leader), same, same));
            if (!TOPICS.contains(name)) {
                gate.move();
                processors.values().stream()
                        .filter(one -> one.isDecided)
                        .forEach(one -> one.decide(TransactionAction.Cause.EARLIER_DECISION));
            }
        }
    }

    private void produce() {
        ModelLog keys = site.log(IdempotencyConfig.TOPIC);
        if (requestSteps.isEmpty()) {
            Request request = new Request();
            requests.add(request);
            request.startOffset = keys.write("key", "start", -1);
            requestSteps.add(() -> request.event = site.log(EVENTS).write("event", "e" + requests.size(), -1));
            requestSteps.add(() -> request.endOffset = keys.write("key", "end", -1));
        } else {
            requestSteps.remove().run();
        }
    }

    private void copy() {
        if (copied.size() < site.log(EVENTS).end && world.oneIn(2)) {
            copied.put((long) copied.size(), site.log(COPIES).write("copy", "c" + copied.size(), -1));
        } else {
            commit(COPIER, copied.size());
        }
    }

    private void commit(String group, long offset) {
        site.progress.offsets.put(group, new GroupRequest.NewOffset(site.id(EVENTS), offset, OptionalInt.empty(), ""));
    }

    private void work() {
        ModelProgress queue = site.progress;
        if (queue.nextJob < site.log(EVENTS).end && world.oneIn(2)) {
            queue.openJobs.add(queue.nextJob++);
        } else if (!queue.openJobs.isEmpty()) {
            Long job = world.any(List.copyOf(queue.openJobs));
            worked.put(job, site.log(COPIES).write("job", "j" + job, -1));
            queue.openJobs.remove(job);
        }
    }

    private void clean() {
        if (world.oneIn(8)) {
            ModelLog log = site.log(COPIES);
            log.start = world.random.nextLong(log.start, log.end + 1);
        } else if (world.oneIn(2)) {
            site.log(TOTALS).write("k" + world.random.nextInt(6), world.oneIn(3) ? "" : "v" + world.clock.wallMs(), -1);
        } else if (world.bug == BackupBug.COMPACTION_IGNORES_PINS
                || !BackupPins.pausesCompaction(site.current(), site.id(TOTALS).topicId(), world.clock.wallMs())) {
            site.log(TOTALS).compact(world.clock.wallMs(), TOMBSTONE_MS);
        }
    }

    /** For each event, writes to three topics and commits its offset in one transaction. */
    private final class Processor {
        private static final List<String> OUTPUTS = List.of(RESULTS, TOTALS, TIERED);
        private final String name;
        private final long producer;
        private final List<Runnable> steps = new ArrayList<>();
        private Attempt attempt = new Attempt("", 0, false, Map.of());
        private boolean isDecided;

        Processor(String name, long producer) {
            this.name = name;
            this.producer = producer;
        }

        void step() {
            if (!steps.isEmpty()) {
                steps.removeFirst().run();
            } else if (!isDecided && site.progress.offset(name) < site.log(EVENTS).end) {
                attempt = new Attempt(name, site.progress.offset(name), !world.oneIn(4), new TreeMap<>());
                attempts.add(attempt);
                String value = "t" + attempts.size();
                OUTPUTS.forEach(topic -> steps.add(
                        () -> attempt.offsets().put(topic, site.log(topic).write(name, value, producer))));
                steps.add(() -> decide(TransactionAction.Cause.PRODUCER));
            }
        }

        void decide(TransactionAction.Cause cause) {
            isDecided = true;
            steps.clear();
            if (world.bug == BackupBug.MARKERS_IGNORE_HOLDS) {
                writeMarkers(() -> isDecided = false);
            } else {
                gate.decide(name, cause, () -> isDecided = false);
            }
        }

        void writeMarkers(Runnable done) {
            OUTPUTS.forEach(topic -> steps.add(() -> site.log(topic).mark(producer, attempt.commits())));
            if (attempt.commits()) {
                steps.add(() -> commit(name, attempt.input() + 1));
            }
            Collections.shuffle(steps, world.random);
            steps.add(done);
        }
    }
}
