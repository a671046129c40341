package io.jofka.api.model;

/**
 * One page of a copy.
 *
 * @param cursor continues the copy, unless it is {@code atEnd}
 * @param missedOffsets offsets whose records were deleted before the copy reached them
 * @param heldBackOffsets in the first page: offsets that the copy leaves out because they wait for open transactions
 * @param otherOrigins dead letters that were left out because they name another topic than the target
 * @param sentBefore dead letters that were left out because they were sent to the target before
 */
public record CopyResult(
        int copied,
        String cursor,
        boolean atEnd,
        SearchProgress progress,
        long missedOffsets,
        long heldBackOffsets,
        int otherOrigins,
        int sentBefore) {}
