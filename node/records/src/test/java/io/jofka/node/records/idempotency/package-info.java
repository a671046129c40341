@NullMarked
package io.jofka.node.records.idempotency;

import org.jspecify.annotations.NullMarked;
