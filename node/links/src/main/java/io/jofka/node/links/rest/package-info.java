/** The REST operations of links. */
@NullMarked
package io.jofka.node.links.rest;

import org.jspecify.annotations.NullMarked;
