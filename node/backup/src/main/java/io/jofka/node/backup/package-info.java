/** Backups and restores as a feature of the node. Start with {@code BackupFeature}. */
@NullMarked
package io.jofka.node.backup;

import org.jspecify.annotations.NullMarked;
