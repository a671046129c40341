package io.jofka.node.partition;

/** The sequence that a producer may start with if the partition does not know which one is next. */
public enum FirstSequence {
    /** Only 0: the batch may have overtaken an earlier one. */
    ZERO,
    /** 0, or any if the partition may have forgotten the producer. For senders with one batch in flight. */
    ANY_IF_FORGOTTEN,
    /** Any: the caller has ruled out that an earlier batch follows. */
    ANY
}
