package io.jofka.testing.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Timer;

/** Stands for the timer of a web server, which would keep a thread and the whole node after the server has stopped. */
public final class NodeTimer extends Timer {
    private static final ThreadLocal<List<Timer>> CREATED = ThreadLocal.withInitial(ArrayList::new);

    public NodeTimer(String name, boolean isDaemon) {
        super(name, isDaemon);
        CREATED.get().add(this);
    }

    /** Cancels the timers of the web servers that the current thread has created. */
    public static void cancelOwn() {
        CREATED.get().forEach(Timer::cancel);
        CREATED.remove();
    }
}
