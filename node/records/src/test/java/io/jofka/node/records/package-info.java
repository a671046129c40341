@NullMarked
package io.jofka.node.records;

import org.jspecify.annotations.NullMarked;
