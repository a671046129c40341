package io.jofka.api.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One backup in an object store.
 *
 * @param generation the folder of its cluster
 * @param createdAt it has everything that was acknowledged before this time
 * @param scheduled false if somebody has asked for it
 * @param state complete, verified or damaged
 * @param bytes size of its records
 * @param addedBytes size of the records that it had to upload
 * @param damage what is missing or damaged
 * @param notes what it leaves out
 * @param findings the damage as errors, and the notes, with their codes
 * @param cluster the id of its cluster
 */
public record BackupInfo(
        String generation,
        Instant createdAt,
        boolean scheduled,
        String state,
        int topics,
        long bytes,
        long addedBytes,
        List<String> damage,
        List<String> notes,
        List<Finding> findings,
        @Nullable String cluster,
        @Nullable Long records) {}
