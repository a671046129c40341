package io.jofka.api.model;

import java.util.List;

/** The topics of a cut. */
public record BackupCutSpec(List<String> topics) {}
