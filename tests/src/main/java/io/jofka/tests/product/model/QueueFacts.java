package io.jofka.tests.product.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The jobs of a queue with one topic name. The queue holds its records, so only a truncation takes one away. */
public final class QueueFacts {
    private final String name;
    private final String topicName;
    /** May have been deleted before the queue existed. */
    private final Set<RecordFacts> optional = new HashSet<>();

    private final Set<RecordFacts> ended = new HashSet<>();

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
        Rule.REPEATED.check(!ended.contains(record), () -> name + " has delivered " + record + " after it had ended");
        return record;
    }

    /** The queue has confirmed that the job is done or dead. */
    public void end(RecordFacts record) {
        ended.add(record);
    }

    /** The jobs that the queue must still deliver. */
    public List<RecordFacts> owed(TopicFacts topic) {
        return topic.records().stream()
                .filter(record -> record.isCommitted() && !record.isTruncated && !topic.isHeldBack(record))
                .filter(record -> !optional.contains(record) && !ended.contains(record))
                .toList();
    }

    /** Checks the exact number of jobs that are ready, locked or delayed. */
    public void checkOpenJobs(TopicFacts topic, long count) {
        List<RecordFacts> owed = owed(topic);
        Rule.SKIPPED.check(count >= owed.size(), () -> name + " has " + count + " open jobs, but owes " + owed);
        long most = topic.records().stream()
                .filter(record -> record.mayBeCommitted() && !ended.contains(record))
                .count();
        Rule.ANSWER.check(count <= most, () -> name + " has " + count + " open jobs, but at most " + most + " exist");
    }
}
