@NullMarked
package io.jofka.node.metadata.config;

import org.jspecify.annotations.NullMarked;
