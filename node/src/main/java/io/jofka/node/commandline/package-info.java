/** What the commands in the node's jar share: how picocli reads their arguments and reports mistakes. */
@NullMarked
package io.jofka.node.commandline;

import org.jspecify.annotations.NullMarked;
