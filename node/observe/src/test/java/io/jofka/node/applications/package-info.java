@NullMarked
package io.jofka.node.applications;

import org.jspecify.annotations.NullMarked;
