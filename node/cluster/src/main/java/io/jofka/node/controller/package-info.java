/** The services that read and change the metadata. {@code controller.runtime} implements them. */
@NullMarked
package io.jofka.node.controller;

import org.jspecify.annotations.NullMarked;
