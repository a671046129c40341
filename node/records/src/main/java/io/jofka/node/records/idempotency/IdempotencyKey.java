package io.jofka.node.records.idempotency;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * An idempotency key and the principal that sent it. Another principal shares it only by sending the very same request, so that
 * a retry is recognized after the rotation of a user, and nobody can read or block the different request of another.
 *
 * @param principal of the caller; {@link #ANY_PRINCIPAL} in records of earlier versions, whose keys apply to all callers
 */
public record IdempotencyKey(String principal, String text) {
    static final String ANY_PRINCIPAL = "";

    private static final long PRINCIPAL_MASK = 0xff00_0000L;
    private static final long DIGEST_MASK = 0x00ff_0000L;

    /** Whether a record with the same text counts for a request with this key and digest. */
    boolean isSharedWith(KeyEntry entry, byte[] digest) {
        return entry.principal().equals(principal) || entry.isOfEarlierVersion() || entry.hasDigest(digest);
    }

    /** From the top: 32 bits of the text, 8 of the principal and 8 of the digest. The other bits are 0. */
    long hash(byte[] digest) {
        return (hash(text) & KeyIndex.TEXT_MASK)
                | (hash(principal) >>> 32 & PRINCIPAL_MASK)
                | ((long) Arrays.hashCode(digest) << 16 & DIGEST_MASK);
    }

    /** Tests the {@link #hash} of a record with the same text. It spares reading the records of most other principals. */
    LongPredicate mayBeSharedWith(byte[] digest) {
        long own = hash(digest);
        long any = hash(ANY_PRINCIPAL) >>> 32;
        return other -> ((other ^ own) & PRINCIPAL_MASK) == 0
                || ((other ^ any) & PRINCIPAL_MASK) == 0
                || ((other ^ own) & DIGEST_MASK) == 0;
    }

    /** FNV-1a, with a final mix that spreads the last characters over the upper bits. */
    private static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return (hash ^ hash >>> 32) * 0x9e3779b97f4a7c15L;
    }

    /** Appends the restore numbers, separated by spaces, which the keys of clients cannot contain. */
    IdempotencyKey withRestoreSuffix(List<Long> restores) {
        return new IdempotencyKey(
                principal, text + restores.stream().map(number -> " " + number).collect(Collectors.joining()));
    }
}
