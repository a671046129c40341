@NullMarked
package io.jofka.node.security;

import org.jspecify.annotations.NullMarked;
