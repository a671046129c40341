/** The requests, answers and stored records of groups, and their codecs. */
@NullMarked
package io.jofka.node.groups.message;

import org.jspecify.annotations.NullMarked;
