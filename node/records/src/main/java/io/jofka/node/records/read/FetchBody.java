package io.jofka.node.records.read;

import io.jofka.node.rest.body.Unwrapped;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The body of {@code POST /records/fetch}: either positions or a cursor. */
record FetchBody(
        @Nullable List<OffsetAt> positions,
        @Nullable String cursor,
        @Unwrapped ReadOptionFields options) {}
