package io.jofka.node.groups.rest.member;

import io.jofka.node.records.read.OffsetAt;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of a commit. Without offsets, the positions of the cursor are committed. */
record CommitBody(@Nullable String cursor, @Nullable List<OffsetAt> offsets) {}
