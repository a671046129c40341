package io.jofka.streams.engine;

/** Takes the events of a {@link StepOutput}. */
interface Step<K, V> {
    void accept(Event<K, V> event, Task task);

    /** Where the events come out. */
    StepOutput<?, ?> output();
}
