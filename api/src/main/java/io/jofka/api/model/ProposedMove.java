package io.jofka.api.model;

import java.util.List;

/**
 * A move that the balancer has planned.
 *
 * @param replicas nodes after the move, preferred leader first
 * @param reason replace, rack, spread or leader
 */
public record ProposedMove(
        String topic,
        int partition,
        List<Integer> replicas,
        List<Integer> adding,
        List<Integer> removing,
        String reason) {}
