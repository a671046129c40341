package io.jofka.cli.backup;

import java.util.List;

/**
 * What a backup has saved, or a restore has brought back.
 *
 * @param notes sentences about what else was done or left out
 * @param isPartial whether something that was asked for is left out
 */
public record BackupResult(Manifest content, List<String> notes, boolean isPartial) {}
