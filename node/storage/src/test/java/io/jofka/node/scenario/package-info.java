@NullMarked
package io.jofka.node.scenario;

import org.jspecify.annotations.NullMarked;
