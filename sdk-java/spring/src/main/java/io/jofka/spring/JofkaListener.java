package io.jofka.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a method of a bean the handler of a {@link io.jofka.sdk.Listener}. The method returns void and has one parameter: the
 * value, which is null for a tombstone, or a {@code ConsumerRecord<K, V>}. If it throws, the record is tried again.
 *
 * <p>Attributes may contain placeholders such as {@code ${shop.topic}}. An empty one keeps the default of {@link
 * io.jofka.sdk.ListenerBuilder}. Durations have the form of properties, such as {@code 500ms} or {@code 1m}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface JofkaListener {
    /** The consumer group. */
    String group();

    /** The topics to read. An element may list several, separated by commas. */
    String[] topics() default {};

    /** An RE2 pattern for the names of the topics, instead of {@link #topics}. */
    String topicPattern() default "";

    /** Where a group without offsets starts: {@code earliest}, the default, or {@code latest}. */
    String from() default "";

    /** How many partitions are handled at the same time. Default: 1. */
    String concurrency() default "";

    /** Default: 5 with a dead-letter topic, otherwise no limit. */
    String maxAttempts() default "";

    /** The pause before the second attempt, which doubles up to {@link #maxBackoff}. */
    String backoff() default "1s";

    /** The longest pause between two attempts. */
    String maxBackoff() default "1m";

    /** A failure of one of these types counts as the last attempt. */
    Class<? extends Throwable>[] noRetryFor() default {};

    /** The topic for copies of records that have used up their attempts. */
    String deadLetterTopic() default "";

    /** What happens to a record that cannot be deserialized: {@code stop}, {@code skip} or {@code dead-letter}. */
    String unreadable() default "";

    /** After this time, the method is interrupted and its attempt has failed. Default: 1 hour. */
    String maxHandlerTime() default "";
}
