/**
 * The API of Confluent's REST Proxy, as a thin layer over the services and rights of the native API. Start with {@link
 * io.jofka.node.proxy.RestProxy}.
 */
@NullMarked
package io.jofka.node.proxy;

import org.jspecify.annotations.NullMarked;
