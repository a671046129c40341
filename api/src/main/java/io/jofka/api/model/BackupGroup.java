package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A group or queue in a backup.
 *
 * @param offsets the committed ones of a group, or the first that a queue has not taken
 */
public record BackupGroup(
        String name, List<RecordAddress> offsets, @Nullable Map<String, String> configs) {}
