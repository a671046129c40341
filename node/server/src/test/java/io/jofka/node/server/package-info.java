@NullMarked
package io.jofka.node.server;

import org.jspecify.annotations.NullMarked;
