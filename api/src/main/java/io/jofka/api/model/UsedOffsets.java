package io.jofka.api.model;

import java.util.List;

/**
 * What earlier restores have left in a cluster.
 *
 * @param items the last gap of each restored topic that was deleted again, with its id from the cut in place of a name
 */
public record UsedOffsets(List<CutGap> items) {}
