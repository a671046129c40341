package io.jofka.node.groups.rest.member;

import java.util.List;

/**
 * Where a member starts in a partition that has no committed offset, or whose committed offset is no longer in the log.
 */
enum OffsetResetPolicy {
    EARLIEST(0),
    LATEST(1),
    /** Does not start until the client seeks. */
    NONE(2);

    /** The names in requests; the first one is the default. */
    static final List<String> NAMES = List.of("earliest", "latest", "none");

    /** Code in cursors. */
    final int code;

    OffsetResetPolicy(int code) {
        this.code = code;
    }

    /** @param name one of {@link #NAMES} */
    static OffsetResetPolicy named(String name) {
        return of(NAMES.indexOf(name));
    }

    static OffsetResetPolicy of(int code) {
        return switch (code) {
            case 0 -> EARLIEST;
            case 1 -> LATEST;
            case 2 -> NONE;
            default -> throw new IllegalArgumentException("not a valid cursor");
        };
    }
}
