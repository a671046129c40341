/** Connects the contexts of Spring's test framework to an embedded node. It needs {@code io.jofka:jofka-test}. */
@NullMarked
package io.jofka.spring.test;

import org.jspecify.annotations.NullMarked;
