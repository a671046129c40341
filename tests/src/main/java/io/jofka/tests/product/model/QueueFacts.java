package io.jofka.tests.product.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The jobs of a queue with one topic name. The queue holds its records, so only a truncation takes one away. */
public final class QueueFacts {
    private final String name;
    private final String topicName;
    /** May have been deleted while the queue did not hold them. */
    private final Set<RecordFacts> optional = new HashSet<>();

    /** With their outcomes, as a look-up names them. */
    private final Map<RecordFacts, String> ended = new HashMap<>();

    public QueueFacts(String name, String topicName, Optional<TopicFacts> topic) {
        this.name = name;
        this.topicName = topicName;
        topic.ifPresent(facts ->
                facts.records().stream().filter(RecordFacts::mayBeDeleted).forEach(optional::add));
    }

    public String name() {
        return name;
    }

    public String topicName() {
        return topicName;
    }

    public RecordFacts receive(TopicFacts topic, SeenRecord seen) {
        RecordFacts record = topic.observeCurrent(seen);
        Rule.REPEATED.check(
                !ended.containsKey(record), () -> name + " has delivered " + record + " after it had ended");
        return record;
    }

    /** The queue has confirmed that the job is done or cancelled. */
    public void end(RecordFacts record, String outcome) {
        ended.put(record, outcome);
    }

    /** The outcomes of the jobs that have ended. */
    public Map<RecordFacts, String> outcomes() {
        return Map.copyOf(ended);
    }

    /** After a replay or restore, only these jobs have ended. One that is open again may have been deleted meanwhile. */
    public void reopenAllBut(Map<RecordFacts, String> outcomes) {
        ended.keySet().stream().filter(RecordFacts::mayBeDeleted).forEach(optional::add);
        ended.clear();
        ended.putAll(outcomes);
    }

    /** Checks the look-up of a job that must exist. */
    public void checkState(RecordFacts record, String state, boolean hasTime) {
        Rule.ANSWER.check(
                hasTime && state.matches(ended.getOrDefault(record, "ready|delayed|locked")),
                () -> name + " says that " + record + " is " + state + (hasTime ? "" : " without a time")
                        + ", but it is " + ended.getOrDefault(record, "open"));
    }

    /** The jobs that the queue must still deliver. */
    public List<RecordFacts> owed(TopicFacts topic) {
        return topic.records().stream()
                .filter(record -> record.isCommitted() && !record.isTruncated && !topic.isHeldBack(record))
                .filter(record -> !optional.contains(record) && !ended.containsKey(record))
                .toList();
    }

    /** The jobs with this key that may not have ended. */
    public List<RecordFacts> mayBeOpen(TopicFacts topic, String key) {
        return topic.records().stream()
                .filter(record -> record.mayBeCommitted()
                        && record.offset() >= 0
                        && key.equals(record.key())
                        && !ended.containsKey(record))
                .toList();
    }

    /** Checks the exact number of jobs that are ready, locked or delayed. */
    public void checkOpenJobs(TopicFacts topic, long count) {
        List<RecordFacts> owed = owed(topic);
        Rule.SKIPPED.check(count >= owed.size(), () -> name + " has " + count + " open jobs, but owes " + owed);
        long most = topic.records().stream()
                .filter(record -> record.mayBeCommitted() && !ended.containsKey(record))
                .count();
        Rule.ANSWER.check(count <= most, () -> name + " has " + count + " open jobs, but at most " + most + " exist");
    }
}
