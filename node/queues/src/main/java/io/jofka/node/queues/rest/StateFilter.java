package io.jofka.node.queues.rest;

import com.google.common.collect.ImmutableSet;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** A name by which users select open jobs: a state, or a part of one. */
enum StateFilter implements Predicate<Range> {
    READY(State.READY),
    LOCKED(State.LOCKED),
    DELAYED(State.DELAYED),
    /** Delayed before its first attempt. */
    SCHEDULED(State.DELAYED),
    /** Waiting or running after a failure. */
    RETRYING(State.READY, State.DELAYED),
    DYING(State.DYING),
    DEAD(State.DEAD),
    /** Done before, and open again. */
    RESENT(State.READY, State.LOCKED, State.DELAYED, State.DYING, State.DEAD);

    private final ImmutableSet<State> states;

    StateFilter(State... states) {
        this.states = ImmutableSet.copyOf(states);
    }

    static StateFilter of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    Set<State> states() {
        return states;
    }

    /** For a job in one of its states. */
    @Override
    public boolean test(Range job) {
        boolean hasFailed = job.getDeliveries() > (job.getState() == State.LOCKED ? 1 : 0)
                || !job.getReason().isEmpty();
        return switch (this) {
            case SCHEDULED -> !hasFailed;
            case RETRYING -> hasFailed;
            case RESENT -> job.getRepeat();
            default -> true;
        };
    }

    /** Selects the jobs whose last failure has this text, in any case. */
    static Predicate<Range> reason(String text) {
        return job -> job.getReason().toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT));
    }
}
