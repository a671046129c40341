/** Implements {@link io.jofka.node.common.Disk} with the files of the operating system. */
@NullMarked
package io.jofka.node.storage.disk;

import org.jspecify.annotations.NullMarked;
