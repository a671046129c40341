/** Loads files into topics and saves topics as files, for all clients. Start with {@link io.jofka.node.records.files.FileLoad} and
 * {@link io.jofka.node.records.files.SaveRoute}. Messages name a parameter as {@code ?name}, which a client replaces by its own
 * option or field. */
@NullMarked
package io.jofka.node.records.files;

import org.jspecify.annotations.NullMarked;
