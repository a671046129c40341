/** The feature that shows a cluster and tries it out. */
@NullMarked
package io.jofka.node.observe;

import org.jspecify.annotations.NullMarked;
