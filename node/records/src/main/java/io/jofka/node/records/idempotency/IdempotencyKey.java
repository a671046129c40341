package io.jofka.node.records.idempotency;

import java.util.List;
import java.util.stream.Collectors;

/**
 * An idempotency key, scoped to the principal that sent it.
 *
 * @param principal of the caller; {@link #ANY_PRINCIPAL} in records of earlier versions, whose keys apply to all callers
 */
public record IdempotencyKey(String principal, String text) {
    static final String ANY_PRINCIPAL = "";

    IdempotencyKey withoutPrincipal() {
        return new IdempotencyKey(ANY_PRINCIPAL, text);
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

    /** Appends the restore numbers, separated by spaces, which the keys of clients cannot contain. */
    IdempotencyKey withRestoreSuffix(List<Long> restores) {
        return new IdempotencyKey(
                principal, text + restores.stream().map(number -> " " + number).collect(Collectors.joining()));
    }
}
