/** Moves the objects of backups between a folder and the node that makes or restores them. */
@NullMarked
package io.jofka.cli.backup;

import org.jspecify.annotations.NullMarked;
