package io.jofka.tests.product.model;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What the cluster had acknowledged at a time for which it has a backup.
 *
 * @param folder empty for a backup in the store
 * @param topics copies that later actions do not change
 */
public record BackupFacts(Instant time, Optional<Path> folder, Map<String, TopicFacts> topics) {}
