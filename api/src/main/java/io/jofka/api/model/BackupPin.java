package io.jofka.api.model;

import java.util.List;

/**
 * Pauses the compaction of topics for two minutes.
 *
 * @param id chosen by the caller, who renews the pin by sending it again
 * @param topics none to release the pin
 */
public record BackupPin(String id, List<String> topics) {}
