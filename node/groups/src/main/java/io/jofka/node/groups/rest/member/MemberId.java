package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;

/** A group member as named in the address. */
public record MemberId(String group, String member) {
    private static final int MAX_NAME = 249;

    public MemberId {
        check("group", group);
        check("member", member);
    }

    private static void check(String what, String name) {
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "The name of a " + what + " must have 1 to " + MAX_NAME + " characters.");
        }
    }

    /** Hash that distinguishes the cursors of different members. */
    int cursorHash() {
        return 31 * group.hashCode() + member.hashCode();
    }
}
