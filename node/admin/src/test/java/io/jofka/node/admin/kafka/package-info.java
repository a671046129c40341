@NullMarked
package io.jofka.node.admin.kafka;

import org.jspecify.annotations.NullMarked;
