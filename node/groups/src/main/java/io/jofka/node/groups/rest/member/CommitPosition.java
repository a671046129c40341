package io.jofka.node.groups.rest.member;

/** Whether the next commit includes a position of the cursor. */
enum CommitPosition {
    /** Same as the committed offset, or the start of an empty log. */
    KEPT(0),
    /** Ahead of the committed offset. */
    AHEAD(1),
    /** Set by a seek or after a log was truncated. Commit it even if it is lower than the committed offset. */
    SET(2),
    /** The start of a log from which nothing was read yet; no commit needed. */
    FRESH(3);

    /** Two-bit code in cursors. */
    final int code;

    CommitPosition(int code) {
        this.code = code;
    }

    static CommitPosition of(int code) {
        return switch (code) {
            case 0 -> KEPT;
            case 1 -> AHEAD;
            case 2 -> SET;
            default -> FRESH;
        };
    }
}
