package io.jofka.node.partition;

/**
 * The newest transaction of a producer that a coordinator has named in this leadership. Coordinators number the
 * transactions of a producer id: nothing older is accepted after it, and nothing of its own after its marker.
 *
 * @param number its number, or -1 if none was named
 * @param markerOffset offset of the marker that ended it, or -1 while it is open
 */
record NumberedTransaction(long number, long markerOffset) {
    static final NumberedTransaction NONE = new NumberedTransaction(-1, -1);

    /** Whether the transaction with this number has ended. */
    boolean isOver(long other) {
        return other < number || (other == number && markerOffset >= 0);
    }
}
