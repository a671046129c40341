@NullMarked
package io.jofka.node.lab;

import org.jspecify.annotations.NullMarked;
