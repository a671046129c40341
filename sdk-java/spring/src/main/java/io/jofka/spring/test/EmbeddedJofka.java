package io.jofka.spring.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Connects the context of a Spring test to an embedded node, whatever addresses, TLS and login the properties have. All test
 * classes of a JVM share the node and its records. The tests need {@code io.jofka:jofka-test} and a JDK 25 or newer.
 *
 * <p>Names may contain placeholders.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface EmbeddedJofka {
    /** Topics that are created before the context starts, unless they exist. */
    String[] topics() default {};

    /** The number of partitions of each new topic. */
    int partitions() default 3;

    /** Queues that are created before the context starts, with their topics. */
    Queue[] queues() default {};

    /** A queue and its topics. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target({})
    @interface Queue {
        String name();

        String[] topics();
    }
}
