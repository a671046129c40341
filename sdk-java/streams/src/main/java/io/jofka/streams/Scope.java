package io.jofka.streams;

import io.jofka.sdk.Header;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a {@link Processor} sees and changes. Use it only during the call. */
public interface Scope<K, S, R> {
    K key();

    /** The time of the event, or of the timer that has fired. */
    Instant time();

    /** The headers of the event's source record; empty when a timer has fired. */
    List<Header> headers();

    /** The state of the key; null at first. */
    @Nullable
    S state();

    /** Changes the state of the key; null deletes it. */
    void keep(@Nullable S state);

    /** Sets the timer of this key, replacing any previous one. A timer in the past fires next. */
    void wakeAt(Instant time);

    /** Gives a value to the following steps. */
    void emit(R value);
}
