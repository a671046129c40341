@NullMarked
package io.jofka.node.demo;

import org.jspecify.annotations.NullMarked;
