package io.jofka.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a bean the handler of a {@link io.jofka.sdk.Worker}. The method returns void and has one parameter: the
 * value, a {@code ConsumerRecord<K, V>} or a {@code Job<K, V>}. Returning accepts the record, and an exception releases it.
 *
 * <p>Attributes are written as those of {@link JofkaListener}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface JofkaWorker {
    /** The queue, which must exist when the worker starts. */
    String queue();

    /** How many jobs run at the same time. Default: 1. */
    String concurrency() default "";

    /** After this time, the jobs of a worker that has died go to others. Default: 30 seconds. */
    String lockTime() default "";

    /** After this time, a job is interrupted and its record is released. Default: 1 hour. */
    String maxJobTime() default "";
}
