/**
 * Produce requests of v2 and v3. {@link io.jofka.node.proxy.produce.DataEncoder} makes the bytes that a REST Proxy would store, so
 * that keys keep their partitions.
 */
@NullMarked
package io.jofka.node.proxy.produce;

import org.jspecify.annotations.NullMarked;
