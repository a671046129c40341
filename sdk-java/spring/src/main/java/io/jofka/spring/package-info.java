/** The starter for Spring Boot: a client, producers, listeners and workers as beans, with health and metrics. */
@NullMarked
package io.jofka.spring;

import org.jspecify.annotations.NullMarked;
