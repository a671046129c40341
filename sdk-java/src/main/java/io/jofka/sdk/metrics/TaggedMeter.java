package io.jofka.sdk.metrics;

/** The metrics by topic and group. The names and tags are stable. */
public enum TaggedMeter {
    /** Records acknowledged by a node, by {@code topic}. */
    TOPIC_RECORDS_SENT("jofka.client.topic.records.sent"),
    /** Records whose {@code send} failed, by {@code topic}. */
    TOPIC_RECORDS_FAILED("jofka.client.topic.records.failed"),
    /** Records that consumers and listeners have read, by {@code group} and {@code topic}. */
    GROUP_RECORDS_READ("jofka.client.group.records.read"),
    /** Offsets from the next record to handle to the end, by {@code group}, {@code topic} and {@code partition}. */
    GROUP_LAG("jofka.client.group.lag"),
    /**
     * Attempts of listeners and workers, by {@code group} (or queue), {@code topic} and {@code outcome}: {@code handled},
     * {@code failed}, {@code dead} or {@code skipped}.
     */
    HANDLER_RECORDS("jofka.client.handler.records");

    private final String meterName;

    TaggedMeter(String meterName) {
        this.meterName = meterName;
    }

    public String meterName() {
        return meterName;
    }
}
