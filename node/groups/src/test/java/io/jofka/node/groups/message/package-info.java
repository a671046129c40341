@NullMarked
package io.jofka.node.groups.message;

import org.jspecify.annotations.NullMarked;
