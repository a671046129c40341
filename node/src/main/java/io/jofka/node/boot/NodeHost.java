package io.jofka.node.boot;

import io.jofka.node.common.Clock;
import io.jofka.node.lab.ProcessFaults;

/** What a node runs in: a process of its own, or the JVM of a test. Only the host may end the node. */
interface NodeHost {
    /** Ends a node that must not serve any longer. */
    void fail(String what, Throwable cause);

    /** Gives up on a node that does not stop. */
    void abandon(String why);

    /** The only source of time of the node. */
    Clock clock();

    /** How the failure lab kills and pauses the node. */
    ProcessFaults processFaults();
}
