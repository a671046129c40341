package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that would not survive a loss.
 *
 * @param cause voters, settings, replicas, min-insync, out-of-sync, offline or racks
 * @param nodes the nodes whose loss it would not survive
 * @param racks likewise
 * @param detail what is wrong and what to do, in sentences
 * @param command repairs it, if a command can
 */
public record ResilienceRisk(
        String cause,
        @Nullable String topic,
        List<Integer> nodes,
        List<String> racks,
        String detail,
        @Nullable String command) {}
