/** Lets a node use a folder of a client as a store, and converts the folders of earlier versions. Start with {@code Transfers}. */
@NullMarked
package io.jofka.node.backup.folder;

import org.jspecify.annotations.NullMarked;
