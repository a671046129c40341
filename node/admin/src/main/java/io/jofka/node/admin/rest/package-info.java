/** The administrative JAX-RS resources. */
@NullMarked
package io.jofka.node.admin.rest;

import org.jspecify.annotations.NullMarked;
