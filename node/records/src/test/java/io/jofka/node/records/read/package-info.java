@NullMarked
package io.jofka.node.records.read;

import org.jspecify.annotations.NullMarked;
