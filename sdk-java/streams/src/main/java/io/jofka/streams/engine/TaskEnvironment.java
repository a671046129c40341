package io.jofka.streams.engine;

import org.jspecify.annotations.Nullable;

/** What a task uses besides its records and its own rows. */
public record TaskEnvironment(Workers workers, GlobalRows globals) {
    /** For topologies that neither call anything, nor try again, nor have global tables. */
    public static final TaskEnvironment NONE = new TaskEnvironment(
            new Workers() {
                @Override
                public void submit(Runnable work) {
                    throw new IllegalStateException("nobody works for this task");
                }

                @Override
                public @Nullable Runnable pollCompleted() {
                    return null;
                }

                @Override
                public void pause(long ms) {
                    throw new IllegalStateException("nobody works for this task");
                }
            },
            (topic, key) -> null);
}
