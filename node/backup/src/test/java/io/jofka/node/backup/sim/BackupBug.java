package io.jofka.node.backup.sim;

/** Faults that are planted at the ports of backups and restores, and the invariant that each must break. */
enum BackupBug {
    NONE("", 0),
    COMPACTION_IGNORES_PINS("1:", 7),
    MARKERS_IGNORE_HOLDS("2:", 1),
    ENDS_ARE_READ_FIRST("3:", 2),
    TIERING_IGNORES_BACKUPS("4:", 1),
    CLONE_IGNORES_LEASE("4:", 1),
    RESTORE_MARKS_ITS_SOURCE("5:", 1),
    NO_GAP("6:", 1);

    final String finding;
    final long seed;

    BackupBug(String invariant, long seed) {
        this.finding = "invariant " + invariant;
        this.seed = seed;
    }
}
