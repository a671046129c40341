@NullMarked
package io.jofka.node.admin;

import org.jspecify.annotations.NullMarked;
