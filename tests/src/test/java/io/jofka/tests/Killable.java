package io.jofka.tests;

import io.jofka.tests.harness.NativeLibraries;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestCluster;
import java.util.function.UnaryOperator;

/** Starts nodes for a test that kills them: inside this JVM if they can crash there, and otherwise as processes. */
public final class Killable {
    private Killable() {}

    public static TestCluster cluster(String name, int size, UnaryOperator<NodeOptions> more) {
        return NativeLibraries.arePreloaded()
                ? TestCluster.crashable(name, size, more)
                : TestCluster.start(name, size, more);
    }

    /** A cluster of one node, whose id is 1. */
    public static TestCluster single(String name) {
        return cluster(name, 1, NodeOptions::withLongSessions);
    }

    /** The same, with one setting. */
    public static TestCluster single(String name, String key, String value) {
        return cluster(name, 1, options -> options.withLongSessions().withProperty(key, value));
    }
}
