package io.jofka.api.model;

import java.util.List;

/**
 * The parts of a cut that no other operation restores.
 *
 * @param offsets those of groups that have metadata
 */
public record BackupDetails(List<CutGap> gaps, List<CutPosition> offsets, List<CutGroup> groups) {}
