package io.jofka.node.records.read;

import io.jofka.node.rest.body.BodyFields;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An offset in a partition, as named in a request body. */
public record OffsetAt(
        String topic, int partition, long offset, @Nullable String topicId) {
    /** Checks the offsets of a body. Each partition may occur only once. */
    public static List<OffsetAt> list(String name, @Nullable List<OffsetAt> given, int max) {
        List<OffsetAt> offsets = BodyFields.list(name, given, max);
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < offsets.size(); i++) {
            OffsetAt at = offsets.get(i);
            String pointer = "/" + name + "/" + i;
            if (at.partition() < 0) {
                throw BodyFields.invalid(pointer + "/partition", "Partitions are numbered from 0.");
            }
            if (at.offset() < 0) {
                throw BodyFields.invalid(pointer + "/offset", "The offset must be 0 or more.");
            }
            if (!seen.add(at.partition() + "/" + at.topic())) {
                throw BodyFields.invalid(pointer, "The partition is repeated.");
            }
        }
        return offsets;
    }
}
