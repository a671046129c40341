/** Built-in producers and consumers that show records moving, and whether any are lost. */
@NullMarked
package io.jofka.node.demo;

import org.jspecify.annotations.NullMarked;
