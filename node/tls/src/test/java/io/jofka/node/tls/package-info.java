@NullMarked
package io.jofka.node.tls;

import org.jspecify.annotations.NullMarked;
