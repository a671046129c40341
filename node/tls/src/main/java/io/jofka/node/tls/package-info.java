/**
 * The keys, certificates and trust of the listeners, from {@link io.jofka.node.tls.ReloadableKeys} on; {@code boot}
 * reads and writes their files.
 */
@NullMarked
package io.jofka.node.tls;

import org.jspecify.annotations.NullMarked;
