@NullMarked
package io.jofka.node.controller.runtime;

import org.jspecify.annotations.NullMarked;
