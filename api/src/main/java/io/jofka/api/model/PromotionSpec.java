package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which copies become writable.
 *
 * @param topics * stands for any text; by default all copies of the link
 * @param groups moves only these groups, and leaves the topics as they are
 * @param acceptLoss do not ask the source, and abort the open transactions
 * @param rehearsal like acceptLoss, but a reset makes the topics copies again
 */
public record PromotionSpec(
        @Nullable @RejectsNull List<String> topics,
        @Nullable @RejectsNull List<String> groups,
        @Nullable Boolean acceptLoss,
        @Nullable Boolean rehearsal) {}
