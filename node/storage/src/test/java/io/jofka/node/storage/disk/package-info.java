@NullMarked
package io.jofka.node.storage.disk;

import org.jspecify.annotations.NullMarked;
