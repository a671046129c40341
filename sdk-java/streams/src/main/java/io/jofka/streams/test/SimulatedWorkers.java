package io.jofka.streams.test;

import io.jofka.streams.engine.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Calls functions when their task asks for results: at once, or at random moments and in a random order. */
final class SimulatedWorkers implements Workers {
    private final List<Runnable> begun = new ArrayList<>();
    private final @Nullable Random random;

    SimulatedWorkers(@Nullable Random random) {
        this.random = random;
    }

    @Override
    public void submit(Runnable work) {
        begun.add(work);
    }

    @Override
    public @Nullable Runnable pollCompleted() {
        if (begun.isEmpty() || (random != null && random.nextBoolean())) {
            return null;
        }
        Runnable work = begun.remove(random == null ? 0 : random.nextInt(begun.size()));
        work.run();
        return work;
    }

    @Override
    public void pause(long ms) {
        // time stands still unless the test moves it
    }
}
