package io.jofka.api.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A new link.
 *
 * @param name also names the file with the connection to the source, NAME.properties in jofka.links.dir
 * @param topics * stands for any text
 * @param groups whose offsets are copied; by default all
 * @param registry copy all schemas of the registry that the file names; by default if it names one, and the source does not copy schemas from here
 * @param acls copy all ACLs of the source
 * @param adopt also follow topics that have records here; they become read-only
 * @param bytesPerSecond what each broker may copy; by default, or with 0, there is no limit
 * @param replicationFactor of new copies
 * @param configs local settings of new copies, such as durability and remote.storage.enable
 * @param purpose migration, which is the default, or standby
 * @param exclude topics that are left out, although they match
 * @param discard with adopt: delete the topics here that have records which the source lacks, and copy them again
 */
public record LinkSpec(
        String name,
        List<String> topics,
        @Nullable List<String> groups,
        @Nullable Boolean registry,
        @Nullable Boolean acls,
        @Nullable Boolean adopt,
        @Nullable Long bytesPerSecond,
        @Nullable Integer replicationFactor,
        @Nullable Map<String, String> configs,
        @Nullable String purpose,
        @Nullable List<String> exclude,
        @Nullable Boolean discard) {}
