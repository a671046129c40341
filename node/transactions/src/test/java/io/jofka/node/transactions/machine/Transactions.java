package io.jofka.node.transactions.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.coordinator.ClusterTopics;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RecordLosses;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics;
import io.jofka.node.transactions.machine.TransactionAction.ObtainProducerIds;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import io.jofka.node.transactions.machine.TransactionRecord.Head;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionRequest.MarkersWritten;
import io.jofka.node.transactions.machine.TransactionRequest.ProducerIds;
import io.jofka.node.transactions.machine.TransactionRequest.Verify;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;

/** Drives a {@link TransactionMachine} as its owner does, with a log that commits immediately. */
final class Transactions {
    static final Topics NO_TOPICS = new Topics() {
        @Override
        public Optional<Topic> named(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Topic> withId(UUID id) {
            return Optional.empty();
        }

        @Override
        public Collection<Topic> all() {
            return List.of();
        }
    };
    static final String ID = "payments";
    static final UUID TOPIC = new UUID(1, 1);
    static final int TIMEOUT_MS = 60_000;

    private final TransactionSettings settings;
    private TransactionMachine<Integer> machine;
    private final List<TransactionRecord> log = new ArrayList<>();
    private final Map<Integer, Outcome<?>> responses = new HashMap<>();
    final List<WriteMarkers> markers = new ArrayList<>();
    private int tickets;
    private long nextProducerId = 100;
    long nowMs = 1_000_000_000;
    /** When the next coordinator starts. */
    long startedNanos;
    /** Whether the controller assigns producer ids. */
    boolean assigns = true;

    Transactions() {
        this(TransactionSettings.DEFAULTS);
    }

    Transactions(TransactionSettings settings) {
        this.settings = settings;
        this.machine = new TransactionMachine<>(settings, startedNanos);
        take(machine.start(now(), NO_TOPICS));
    }

    private ClockReading now() {
        return ClockReading.of(nowMs);
    }

    private void take(Effects<Integer, TransactionRecord> effects) {
        effects.records()
                .forEach(one -> log.add(TransactionRecordCodec.record(
                        TransactionRecordCodec.key(one), TransactionRecordCodec.value(one))));
        for (Reply<Integer> reply : effects.replies()) {
            if (responses.put(reply.ticket(), reply.outcome()) != null) {
                throw new AssertionError("two answers for " + reply.ticket());
            }
        }
        effects.actions().forEach(order -> {
            switch ((TransactionAction) order) {
                case WriteMarkers write -> markers.add(write);
                case ObtainProducerIds(int count)
                when assigns -> {
                    nextProducerId += count;
                    send(new ProducerIds(LongStream.range(nextProducerId - count, nextProducerId)
                            .boxed()
                            .toList()));
                }
                case ObtainProducerIds _ -> {}
            }
        });
    }

    int send(TransactionRequest<?> request) {
        int ticket = ++tickets;
        take(machine.decide(ticket, request, now(), NO_TOPICS));
        return ticket;
    }

    Optional<Outcome<?>> response(int ticket) {
        return Optional.ofNullable(responses.get(ticket));
    }

    Outcome<?> ask(TransactionRequest<?> request) {
        return response(send(request)).orElseThrow(() -> new AssertionError("no answer to " + request));
    }

    ProducerEpoch owner(TransactionRequest<TransactionResponse.Owner> request) {
        return owner(ask(request));
    }

    static ProducerEpoch owner(Outcome<?> outcome) {
        if (outcome instanceof Outcome.Ok<?>(TransactionResponse.Owner(ProducerEpoch producer))) {
            return producer;
        }
        throw new AssertionError("unexpected " + outcome);
    }

    Fault rejection(TransactionRequest<?> request) {
        Outcome<?> outcome = ask(request);
        if (outcome instanceof Outcome.Rejected<?>(Fault fault, String _, String _)) {
            return fault;
        }
        throw new AssertionError("unexpected " + outcome);
    }

    /** Reports that the markers of all decided transactions are written. */
    void writeMarkers() {
        List<WriteMarkers> decided = List.copyOf(markers);
        markers.clear();
        decided.forEach(one -> send(new MarkersWritten(one.transactionalId(), one.number())));
    }

    void pass(long ms) {
        long until = nowMs + ms;
        while (machine.deadlineMs() <= until) {
            nowMs = Math.max(nowMs, machine.deadlineMs());
            take(machine.elapsed(now(), NO_TOPICS));
        }
        nowMs = until;
    }

    /** Another node becomes the coordinator and reads the log. Returns the tickets without an answer. */
    List<Integer> move() {
        final List<Integer> unanswered = machine.resign();
        machine = replayed();
        markers.clear();
        take(machine.start(now(), NO_TOPICS));
        return unanswered;
    }

    /** The same for a log whose newest records were damaged and have been given up. */
    void moveAfterLoss() {
        machine = replayed();
        machine.replayLoss();
        markers.clear();
        take(machine.start(now(), NO_TOPICS));
    }

    /** A partition gives up records now. This coordinator learns of it, or a new one. */
    void loseRecords(int partition, boolean moves) {
        ImageReplay metadata = new ImageReplay(MetadataImage.empty());
        metadata.replay(
                new MetadataRecord.TableChange(
                        RecordLosses.TABLE, 1, RecordLosses.row(new TopicPartition(TOPIC, partition), nowMs)),
                1,
                1);
        Topics topics = new ClusterTopics(metadata.image());
        machine = moves ? replayed() : machine;
        take(moves ? machine.start(now(), topics) : machine.topicsChanged(now(), topics));
    }

    private TransactionMachine<Integer> replayed() {
        TransactionMachine<Integer> restored = new TransactionMachine<>(settings, startedNanos);
        log.forEach(restored::replay);
        return restored;
    }

    /** All answers so far, and how a coordinator describes the transactional ids after each stored record. */
    List<Outcome<?>> outcomes() {
        List<Outcome<?>> all = new ArrayList<>(responses.values());
        TransactionMachine<Integer> copy = new TransactionMachine<>(settings, startedNanos);
        for (TransactionRecord stored : log) {
            copy.replay(stored);
            for (TransactionRequest<?> question : List.of(
                    new TransactionRequest.Describe(stored.key().transactionalId()),
                    new TransactionRequest.ListIds())) {
                copy.decide(0, question, now(), NO_TOPICS).replies().forEach(reply -> all.add(reply.outcome()));
            }
        }
        return all;
    }

    int logSize() {
        return log.size();
    }

    List<TransactionRecord> state() {
        return machine.records();
    }

    List<TransactionRecord> replayedState() {
        return replayed().records();
    }

    Head head() {
        return Objects.requireNonNull(state().stream()
                .filter(Head.class::isInstance)
                .map(Head.class::cast)
                .filter(head -> head.transactionalId().equals(ID))
                .findFirst()
                .orElse(null));
    }

    static Init init(Optional<ProducerEpoch> producer) {
        return new Init(ID, TIMEOUT_MS, producer);
    }

    static PartitionSet partitions(int... numbers) {
        return PartitionSet.of(java.util.Arrays.stream(numbers)
                .mapToObj(number -> new TopicPartition(TOPIC, number))
                .toList());
    }

    /** The same markers, as a later coordinator orders them. */
    static WriteMarkers again(WriteMarkers markers) {
        return new WriteMarkers(
                markers.transactionalId(),
                markers.number(),
                markers.producer(),
                markers.commit(),
                markers.partitions(),
                markers.groups(),
                TransactionAction.Cause.EARLIER_DECISION);
    }

    static Add add(ProducerEpoch producer, int... partitions) {
        return new Add(ID, producer, partitions(partitions), List.of());
    }

    static Verify verify(ProducerEpoch producer, int... partitions) {
        return new Verify(ID, producer, partitions(partitions), List.of());
    }

    static End end(ProducerEpoch producer, boolean commit, boolean raises) {
        return new End(ID, producer, commit, raises);
    }
}
