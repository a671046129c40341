package io.jofka.sdk.produce;

/**
 * Numbers the records of one partition, so that its leader can discard duplicates (KIP-98). Since only one batch is in
 * flight, only the oldest one has numbers. Not thread-safe.
 *
 * <p>No number is used twice: a leader that has stored one batch with it would take another for a retry. After a batch
 * has failed, or if the leader does not know the producer any more, numbering restarts in the next epoch; then nothing
 * from the previous epoch can be stored any more.
 */
final class SequenceNumbers {
    /** Index of the producer id, its epoch, and the sequence number of the first record in a batch. */
    record BatchSequenceId(int producerIndex, short epoch, int first) {}

    private int producerIndex;
    private short epoch;
    private int next;

    SequenceNumbers() {}

    /** Numbers for one transaction, whose epoch the coordinator has given. */
    SequenceNumbers(short epoch) {
        this.epoch = epoch;
    }

    BatchSequenceId allocate(int records) {
        BatchSequenceId pin = new BatchSequenceId(producerIndex, epoch, next);
        // 2^31 - 1 wraps around to 0
        next = (int) ((next + (long) records) & Integer.MAX_VALUE);
        return pin;
    }

    /** Takes back the newest numbers, whose batch was certainly not stored. */
    void rollBack(BatchSequenceId pin) {
        next = pin.first();
    }

    /** Restarts at 0 in a new epoch; with another producer id if this one has used up its epochs. */
    void bumpEpoch() {
        next = 0;
        if (epoch == Short.MAX_VALUE) {
            producerIndex++;
            epoch = 0;
        } else {
            epoch++;
        }
    }
}
