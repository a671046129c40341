@NullMarked
package io.jofka.node.records.produce;

import org.jspecify.annotations.NullMarked;
