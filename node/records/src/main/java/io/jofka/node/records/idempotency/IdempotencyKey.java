package io.jofka.node.records.idempotency;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A key as one caller uses it.
 *
 * @param principal of the caller; {@link #ANYONE} in records of earlier versions, whose keys apply to all callers
 */
public record IdempotencyKey(String principal, String text) {
    static final String ANYONE = "";

    IdempotencyKey ofAnyone() {
        return new IdempotencyKey(ANYONE, text);
    }

    /** FNV-1a, with a final mix that spreads the last characters over the upper bits. */
    long hash() {
        long hash = 0xcbf29ce484222325L;
        String both = principal + " " + text;
        for (int i = 0; i < both.length(); i++) {
            hash = (hash ^ both.charAt(i)) * 0x100000001b3L;
        }
        return (hash ^ hash >>> 32) * 0x9e3779b97f4a7c15L;
    }

    /** As these restores have copied it. The keys of clients have no spaces. */
    IdempotencyKey after(List<Long> restores) {
        return new IdempotencyKey(
                principal, text + restores.stream().map(number -> " " + number).collect(Collectors.joining()));
    }
}
