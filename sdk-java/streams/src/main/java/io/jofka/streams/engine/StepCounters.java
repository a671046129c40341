package io.jofka.streams.engine;

/** How many events each point of the {@link Diagram} has had in a task. */
public final class StepCounters {
    /** The index of a source that is not in the diagram. Its events are not counted. */
    static final int NOWHERE = -1;

    private final long[] in;
    private final long[] out;
    private final long[] errors;

    StepCounters(int points) {
        in = new long[points];
        out = new long[points];
        errors = new long[points];
    }

    void in(int point) {
        in[point]++;
    }

    void out(int point, int events) {
        if (point != NOWHERE) {
            out[point] += events;
        }
    }

    void failed(int point) {
        if (point != NOWHERE) {
            errors[point]++;
        }
    }

    /** Events that each step has taken, including those that failed. */
    public long[] in() {
        return in.clone();
    }

    public long[] out() {
        return out.clone();
    }

    public long[] errors() {
        return errors.clone();
    }
}
