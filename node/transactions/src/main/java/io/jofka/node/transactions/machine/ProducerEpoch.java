package io.jofka.node.transactions.machine;

/** A producer id with an epoch. */
public record ProducerEpoch(long id, short epoch) {
    /** Only markers carry the epoch after this one, so that even the last producer can be fenced. */
    static final short LAST_EPOCH = Short.MAX_VALUE - 1;

    ProducerEpoch bumpEpoch() {
        return new ProducerEpoch(id, (short) (epoch + 1));
    }
}
