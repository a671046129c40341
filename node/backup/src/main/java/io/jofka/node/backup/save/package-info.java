/** Backups: {@code Cuts} finds a consistent state, and {@code BackupRun} saves it to a {@code BackupStore}. */
@NullMarked
package io.jofka.node.backup.save;

import org.jspecify.annotations.NullMarked;
