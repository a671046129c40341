/** The REST API of Confluent's Schema Registry. {@code RegistryService} routes the requests. */
@NullMarked
package io.jofka.node.registry.rest;

import org.jspecify.annotations.NullMarked;
