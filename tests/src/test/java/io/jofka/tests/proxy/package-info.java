/** The API of Confluent's REST Proxy. */
@NullMarked
package io.jofka.tests.proxy;

import org.jspecify.annotations.NullMarked;
