@NullMarked
package io.jofka.node.storage.log;

import org.jspecify.annotations.NullMarked;
