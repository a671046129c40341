package io.jofka.node.boot;

import io.jofka.node.common.Clock;
import io.jofka.node.common.SystemClock;
import io.jofka.node.lab.ProcessFaults;

/** The node has the process to itself, and ends it after a fault; its supervisor restarts it. */
final class ProcessHost implements NodeHost {
    private static final System.Logger LOGGER = System.getLogger(ProcessHost.class.getName());
    private static final int EXIT_FAULT = 3;

    @Override
    public void fail(String what, Throwable cause) {
        LOGGER.log(System.Logger.Level.ERROR, what + ": the process exits", cause);
        Runtime.getRuntime().halt(EXIT_FAULT);
    }

    @Override
    public void abandon(String why) {
        LOGGER.log(System.Logger.Level.ERROR, why + ". The process exits; the next start checks the logs");
        Runtime.getRuntime().halt(EXIT_FAULT);
    }

    @Override
    public Clock clock() {
        return new SystemClock();
    }

    @Override
    public ProcessFaults processFaults() {
        return ProcessFaults.ofOwnProcess();
    }
}
