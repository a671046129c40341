/** Queues over REST. Workers receive and acknowledge on the data path; the rest are JAX-RS resources. */
@NullMarked
package io.jofka.node.queues.rest;

import org.jspecify.annotations.NullMarked;
