package io.jofka.api.model;

import java.util.List;

/** The backups in a store, newest first. */
public record BackupList(List<BackupInfo> items) {}
