package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import io.jofka.sdk.ProducerRecord;
import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a whole topology on the partitions of one number. Records and time are given to it; it gives back records to
 * send, and at a commit the changed rows with the positions that they belong to. Not thread-safe.
 *
 * <p>A commit begins when {@link #drainCalls} returns true. It has three steps: {@link #prepare}, then the records of {@link #takeOutputs} and the rows are stored in
 * that order, then {@link #committed}. After a failure in between, a new task continues from the stored rows.
 */
public final class Task {
    /** The row that names the task's owner. No state has an empty name, so it is the task's own. */
    public static final Bytes OWNER = Bytes.of(new byte[] {0, 'o'});

    /** For {@link #atEnd}. */
    public static final long NOT_CAUGHT_UP = RecordQueue.UNKNOWN;

    private final Plan plan;
    private final int number;

    private final RowStore store;
    private final InputPartitions inputs;
    private final RecordErrors errors;
    private final StepCounters counts;
    private final Map<State<?>, Rows<?>> states = new LinkedHashMap<>();
    private final List<Rows<?>> timed;
    private Map<Deferral, Event<?, ?>> deferred = new LinkedHashMap<>();
    /** Swapped with {@link #deferred} at each commit, so that both maps keep their capacity. */
    private Map<Deferral, Event<?, ?>> due = new LinkedHashMap<>();

    private final WatermarkSender watermarks;
    private final StateList stateList;
    private List<ProducerRecord<byte[], byte[]>> outputs = new ArrayList<>();
    private @Nullable Arrival arrival;
    private final TaskEnvironment environment;
    private final AsyncCalls calls;
    /** How many records were made from the last record of each path. */
    private final Map<Integer, OutputCount> outputCounts = new HashMap<>();

    private @Nullable SourceRecord sourceRecord;
    private @Nullable Node<?, ?, ?> step;
    private int outputIndex;
    private long nowMs;

    private long handledBytes;

    private record Deferral(StepOutput<?, ?> place, Bytes key) {}

    private record OutputCount(ConsumerRecord<byte[], byte[]> record, int number) {}

    /** A record that has advanced the watermark. It is processed after the timers that became due. */
    private record Arrival(
            RecordQueue queue, ConsumerRecord<byte[], byte[]> record, boolean isNew, List<Runnable> events) {}

    /**
     * Continues where the rows of the store end.
     *
     * @param number the number of its partitions
     * @param tasks number of tasks of the application
     * @param partitions number of partitions of each topic that is read
     */
    public Task(
            Plan plan,
            int number,
            int tasks,
            Map<String, Integer> partitions,
            RowStore store,
            TimeSettings time,
            TaskEnvironment environment) {
        this.plan = plan;
        this.number = number;
        this.watermarks = new WatermarkSender(plan, number, tasks);
        this.store = store;
        this.environment = environment;
        this.calls = new AsyncCalls(environment.workers());
        this.errors = new RecordErrors(plan, output -> outputs.add(output));
        this.counts = new StepCounters(plan.diagram().points().size());
        this.inputs = new InputPartitions(plan, number, tasks, partitions, time);
        plan.states().values().forEach(state -> states.put(state, new Rows<>(state, store)));
        this.timed = states.values().stream()
                .filter(rows -> rows.state().callback() != null)
                .toList();
        this.stateList = new StateList(plan, store);
        timed.forEach(Rows::restoreTime);
        if (!timed.isEmpty()) {
            store.forEach((key, value) -> timed.forEach(rows -> rows.restore(key, value)));
        }
        inputs.restore(store, plan);
    }

    /** The topics that the task reads, with the offset to continue at; -1 for the earliest one. */
    public Map<String, Long> positions() {
        return inputs.positions();
    }

    /** Says which topic has this name now, and returns what the task remembers of its records. */
    public InputFingerprint open(String topic, UUID id) {
        return inputs.of(topic).open(id);
    }

    /** Adds a record. Records of a topic come in their order. */
    public void add(ConsumerRecord<byte[], byte[]> record) {
        inputs.of(record.topic()).add(record);
    }

    /** About how much memory the records of a topic use that wait here. */
    public long waitingBytes(String topic) {
        return inputs.of(topic).waitingBytes();
    }

    /**
     * Says how far a topic has been read.
     *
     * @param isRead whether all records that can be read now were added
     * @param caughtUpMs when the partition last had no others, not even in open transactions; or {@link #NOT_CAUGHT_UP}
     */
    public void atEnd(String topic, boolean isRead, long caughtUpMs) {
        inputs.of(topic).atEnd(isRead, caughtUpMs);
    }

    /** Says when the last record of a topic arrived, or reading began. The topic is not idle for a while after that. */
    public void received(String topic, long clockMs) {
        inputs.of(topic).received(clockMs);
    }

    /** Continues at another offset, after all records that were added, because those in between no longer exist. */
    public void skipTo(String topic, long offset) {
        if (inputs.of(topic).isEmpty() && arrival == null) {
            inputs.of(topic).skipTo(offset);
        }
    }

    /** Whether all tables have been read to their end. */
    public boolean isLoaded() {
        return inputs.isLoaded();
    }

    /** Handles up to {@code most} records and rows whose time has come. Returns how many there were. */
    public int run(long clockMs, int most) {
        nowMs = clockMs;
        errors.now(clockMs);
        inputs.updateIdle(clockMs);
        advanceTime();
        int done = 0;
        while (done < most && handleNext()) {
            done++;
        }
        sendWatermarksIfDue();
        return done;
    }

    /** Events that wait for the commit must precede the watermark. */
    private void sendWatermarksIfDue() {
        if (!timed.isEmpty() && deferred.isEmpty()) {
            watermarks.send(nowMs, this::time, inputs.idle(), outputs);
        }
    }

    private boolean handleNext() {
        if (wakeNext() || calls.resume(this)) {
            return true;
        }
        if (calls.isFull()) {
            return false;
        }
        Arrival next = arrival;
        if (next != null) {
            arrival = null;
            sourceRecord = new SourceRecord(next.record(), 0);
            outputIndex = 0;
            next.events().forEach(Runnable::run);
            sourceRecord = null;
            next.queue().markProcessed(next.record(), next.isNew());
            return true;
        }
        RecordQueue queue = inputs.next();
        if (queue == null) {
            return false;
        }
        arrival = arrival(queue, queue.take(errors));
        advanceTime();
        return true;
    }

    /** Later steps come first, so that no result reaches a step that has a timer due. Their time waits for the earlier steps. */
    private boolean wakeNext() {
        for (int i = timed.size() - 1; i >= 0; i--) {
            if (timed.get(i).wakeNext(this)) {
                advanceTime();
                return true;
            }
        }
        return false;
    }

    private void advanceTime() {
        for (int i = 0; i < timed.size(); i++) {
            Rows<?> rows = timed.get(i);
            rows.advanceTime(time(rows.state().lineage()));
        }
    }

    /** The watermark of a stream. Events that are still in a call or in an earlier step hold it back. */
    private long time(Lineage lineage) {
        long least = calls.oldestEventTime(inputs.time(lineage.topics(), nowMs));
        for (int i = 0; i < lineage.timedStates().size(); i++) {
            least = Math.min(least, rows(lineage.timedStates().get(i)).outputTimeMs());
        }
        return least;
    }

    /** Lets an event continue whose function has returned. */
    void resume(@Nullable SourceRecord after, Runnable work) {
        sourceRecord = after;
        if (after == null) {
            work.run();
            return;
        }
        OutputCount before = outputCounts.get(after.path());
        outputIndex = before != null && before.record().equals(after.record()) ? before.number() : 0;
        work.run();
        outputCounts.put(after.path(), new OutputCount(after.record(), outputIndex));
        sourceRecord = null;
    }

    private Arrival arrival(RecordQueue queue, ConsumerRecord<byte[], byte[]> record) {
        List<Runnable> events = new ArrayList<>(1);
        boolean isNew = queue.isNew(record);
        if (isNew) {
            handledBytes += RecordQueue.size(record);
            if (queue.source().topic().equals(plan.resentTopic())) {
                readAgain(queue, record, events);
            } else {
                read(queue.source(), queue, record, events);
            }
        } else {
            inputs.idle().read(record, nowMs);
        }
        return new Arrival(queue, record, isNew, events);
    }

    /** Reads a record that could not be handled before, as if it came from its topic again. */
    private void readAgain(RecordQueue queue, ConsumerRecord<byte[], byte[]> record, List<Runnable> events) {
        try {
            ConsumerRecord<byte[], byte[]> original = RecordErrors.original(record);
            TimerCallback holder = HeldRecords.state(original)
                    .map(plan.states()::get)
                    .map(State::callback)
                    .orElse(null);
            if (holder != null) {
                events.add(() -> holder.resend(original, this));
                return;
            }
            Source source = plan.sources().get(original.topic());
            if (source == null || source.readers().isEmpty()) {
                throw new IllegalArgumentException("The application does not read " + original.topic() + ".");
            }
            read(source, queue, original, events);
        } catch (IllegalArgumentException e) {
            errors.handleFailure("resend", ErrorPolicy.DEFAULT, record, e);
        }
    }

    private void read(Source source, RecordQueue queue, ConsumerRecord<byte[], byte[]> record, List<Runnable> events) {
        counts.out(source.number(), 1);
        for (Source.Reader<?, ?> reader : source.readers()) {
            add(reader, queue, record, events);
        }
    }

    private <K, V> void add(
            Source.Reader<K, V> reader,
            RecordQueue queue,
            ConsumerRecord<byte[], byte[]> record,
            List<Runnable> events) {
        long failed = errors.failedCount();
        Event<K, V> event = reader.event(record, nowMs, this);
        if (errors.failedCount() > failed) {
            counts.failed(queue.source().number());
        }
        if (event != null) {
            inputs.reached(queue, event.timeMs(), nowMs);
            events.add(() -> reader.pass(event, this));
        }
    }

    /** Lets idle partitions continue as if events of this time had come; for tests. */
    public void advanceEventTime(long eventMs) {
        inputs.idle().advanceTo(eventMs);
    }

    /** Lets the next run send watermarks at once; for a clock that jumps. */
    public void expediteWatermarks() {
        watermarks.expedite();
    }

    public RecordErrors errors() {
        return errors;
    }

    /** Whether the current event comes from a dead letter. */
    public boolean isResending() {
        return sourceRecord != null && sourceRecord.record().topic().equals(plan.resentTopic());
    }

    int number() {
        return number;
    }

    void enter(Node<?, ?, ?> node) {
        step = node;
    }

    /** Runs a part of the current step under its error policy, so that the step continues if it fails. Returns whether it succeeded. */
    public boolean attempt(@Nullable ConsumerRecord<byte[], byte[]> origin, Runnable part) {
        return Objects.requireNonNull(step).attempt(origin, this, part);
    }

    /** Returns null if the function fails for a record; for errors that were reported before. */
    public static <T> @Nullable T orNull(Supplier<@Nullable T> function) {
        try {
            return function.get();
        } catch (RuntimeException | StackOverflowError e) {
            Node.throwIfFatal(e);
            return null;
        }
    }

    AsyncCalls calls() {
        return calls;
    }

    /** The record being processed; null while a timer fires. */
    @Nullable
    SourceRecord sourceRecord() {
        return sourceRecord;
    }

    /** The newest value of a key in a topic that every member reads whole; null if there is none. */
    public byte @Nullable [] globalRow(String topic, Bytes key) {
        return environment.globals().find(topic, key);
    }

    /** Waits before a step is tried again. */
    void pause(long ms) {
        environment.workers().pause(ms);
    }

    public StepCounters counts() {
        return counts;
    }

    /** How many committed rows the states have. The store also has some of the task's own. */
    public int rows() {
        List<Bytes> own = new ArrayList<>(List.of(OWNER, StateList.ROW));
        plan.sources().keySet().forEach(topic -> own.add(InputPartitions.row(topic)));
        timed.forEach(rows -> own.add(rows.timeRow()));
        own.removeIf(key -> store.get(key) == null);
        return store.size() - own.size();
    }

    /** The time that the events have reached; empty before the first one. */
    public OptionalLong eventTime() {
        long time = inputs.eventTime(plan.internalTopics().keySet());
        return time == RecordQueue.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(time);
    }

    /** The rows of a state of the topology. */
    @SuppressWarnings("unchecked")
    public <V> Rows<V> rows(State<V> state) {
        Rows<?> rows = states.get(state);
        if (rows == null) {
            throw new IllegalStateException("state '" + state.name() + "' is not part of this topology");
        }
        return (Rows<V>) rows;
    }

    /** Sends a record. The headers of the one that it was made from go along. */
    public void send(String topic, byte @Nullable [] key, byte @Nullable [] value, Event<?, ?> event) {
        List<Header> headers = RepartitionTopic.headers(event);
        SourceRecord from = sourceRecord;
        if (from != null && plan.internalTopics().containsKey(topic)) {
            Header made = inputs.of(from.record().topic()).sourceHeader(number, from, this.outputIndex++);
            headers = headers.isEmpty() ? List.of(made) : RepartitionTopic.with(headers, made);
        }
        output(topic, key, value, event, headers);
    }

    private void output(
            String topic, byte @Nullable [] key, byte @Nullable [] value, Event<?, ?> event, List<Header> headers) {
        TopicLimits limits = plan.limits(topic);
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>(topic, null, limits.timestamp(event.timeMs(), nowMs), key, value, headers);
        limits.check(record);
        outputs.add(record);
    }

    /** Sends a record to a repartition topic, whose readers do not skip it if it is repeated after a crash. */
    public void sendRepeatable(String topic, byte[] key, byte[] value, Event<?, ?> event) {
        output(topic, key, value, event, RepartitionTopic.headers(event));
    }

    /** Lets an event come out of an output at the next commit, unless that has another one for its key by then. */
    <K, V> void atCommit(StepOutput<K, V> place, Event<K, V> event) {
        deferred.put(new Deferral(place, event.requireKey()), event);
    }

    @SuppressWarnings("unchecked")
    private <K, V> void pass(StepOutput<K, V> place, Event<?, ?> event) {
        place.forward((Event<K, V>) event, this);
    }

    /** Returns the records to send since the last call. */
    public List<ProducerRecord<byte[], byte[]>> takeOutputs() {
        if (outputs.isEmpty()) {
            return List.of();
        }
        List<ProducerRecord<byte[], byte[]>> taken = outputs;
        outputs = new ArrayList<>();
        return taken;
    }

    /** About how many bytes a commit would have now. */
    public long pendingBytes() {
        long bytes = handledBytes;
        for (Rows<?> rows : states.values()) {
            bytes += rows.readBytes();
        }
        return bytes;
    }

    /** Whether events wait for functions that were called elsewhere. */
    public boolean hasPendingCalls() {
        return !calls.isEmpty();
    }

    /** Lets all events continue whose functions have returned. Returns whether none is left, as a commit needs it. */
    public boolean drainCalls() {
        while (hasPendingCalls() && (wakeNext() || calls.resume(this))) {
            advanceTime();
        }
        return calls.isEmpty();
    }

    /** Begins a commit: returns the rows to store, none if nothing has changed. */
    public List<Row> prepare() {
        Map<Deferral, Event<?, ?>> events = deferred;
        deferred = due;
        due = events;
        if (!events.isEmpty()) {
            events.forEach((later, event) -> pass(later.place(), event));
            events.clear();
            sendWatermarksIfDue();
        }
        List<Row> changed = new ArrayList<>();
        states.values().forEach(rows -> rows.collect(changed));
        if (!changed.isEmpty() || handledBytes > 0) {
            stateList.collect(changed);
        }
        inputs.collect(changed);
        return changed;
    }

    /** Ends a commit: the rows are in the state topic, before {@code nextOffset}. */
    public void committed(List<Row> rows, long nextOffset) {
        store.apply(rows, nextOffset);
        states.values().forEach(Rows::committed);
        inputs.committed();
        stateList.committed();
        errors.committed();
        handledBytes = 0;
    }

    /** Returns all stored rows of a state, for tests. */
    public Map<Object, Object> stored(String name) {
        State<?> state = plan.states().get(name);
        if (state == null) {
            throw new IllegalArgumentException("The topology has no state '" + name + "', only "
                    + plan.states().keySet() + ".");
        }
        return rows(state).stored();
    }
}
