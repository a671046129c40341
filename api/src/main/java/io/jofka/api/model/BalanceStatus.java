package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the balancer on the active controller is doing.
 *
 * @param mode auto, propose or off
 * @param state balanced, moving, waiting, proposed or off
 * @param waitsFor what holds moves back, as a sentence
 * @param moving number of ongoing reassignments, including those of operators
 * @param pinned number of pinned partitions
 * @param proposed number of planned moves that have not started
 * @param proposals the first 100 of them
 */
public record BalanceStatus(
        String mode,
        String state,
        @Nullable String waitsFor,
        int moving,
        int pinned,
        int proposed,
        List<ProposedMove> proposals) {}
