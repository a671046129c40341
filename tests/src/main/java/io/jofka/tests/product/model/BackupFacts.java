package io.jofka.tests.product.model;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the cluster had acknowledged at a time for which it has a backup.
 *
 * @param folder empty for a backup in the store
 * @param topics copies that later actions do not change
 * @param outcomes by the facts of a queue and of its topic, which are others once either is created again
 */
public record BackupFacts(
        Instant time,
        Optional<Path> folder,
        Map<String, TopicFacts> topics,
        Map<List<Object>, Map<RecordFacts, String>> outcomes) {}
