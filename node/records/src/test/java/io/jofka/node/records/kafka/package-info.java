@NullMarked
package io.jofka.node.records.kafka;

import org.jspecify.annotations.NullMarked;
