@NullMarked
package io.jofka.node.kafka.migration;

import org.jspecify.annotations.NullMarked;
