package io.jofka.node.storage;

/**
 * Offsets of a log whose bytes are invalid or missing.
 *
 * @param toOffset exclusive
 * @param file name of the segment in the log's folder
 * @param lost whether all other replicas have answered that they have no copy of some of the offsets
 */
public record DamagedRange(long fromOffset, long toOffset, String file, String cause, boolean lost) {
    public DamagedRange withNote(String note) {
        return new DamagedRange(fromOffset, toOffset, file, cause + note, lost);
    }

    /** The offsets as people read them: both ends are included. */
    public String offsets() {
        return toOffset - fromOffset == 1 ? "offset " + fromOffset : "offsets " + fromOffset + " to " + (toOffset - 1);
    }
}
