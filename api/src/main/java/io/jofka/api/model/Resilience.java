package io.jofka.api.model;

import java.util.List;

/**
 * Whether the cluster keeps its records and goes on serving if it loses a node or a rack now.
 *
 * @param hasQuorum whether a majority of the voters follows an active controller; otherwise the rest may be out of date
 * @param summary the answer as a sentence
 * @param risks the first 100 reasons, those of the controllers first
 */
public record Resilience(
        boolean hasQuorum,
        boolean survivesAnyNode,
        String summary,
        List<FailureDomain> domains,
        List<ResilienceRisk> risks,
        int totalRisks) {}
