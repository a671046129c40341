package io.jofka.runner;

import java.util.List;
import java.util.Set;

/**
 * The selected tests of one class.
 *
 * @param tags a tag expression of JUnit that the tests must match
 * @param methods the names of the methods to run; empty for all
 */
record Job(TestClass testClass, Kind kind, String tags, List<String> methods) {
    /** Jobs of different kinds do not share a JVM. */
    enum Kind {
        /** Prepares what other black-box tests would wait for. */
        FIRST("preparations"),
        UNIT("unit tests and simulations"),
        /** Lincheck installs an agent that slows down every later test. */
        MODEL("model checks"),
        BLACK_BOX("black-box tests"),
        CLUSTER("clusters"),
        RELEASE("tests of a release"),
        LAST("checks of the run");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }

        static Kind of(TestClass testClass, Set<String> tags) {
            if (tags.contains("last")) {
                return LAST;
            } else if (tags.contains("first")) {
                return FIRST;
            } else if (tags.contains("release")) {
                return RELEASE;
            } else if (tags.contains("cluster")) {
                return CLUSTER;
            } else if (testClass.isBlackBox()) {
                return BLACK_BOX;
            }
            return testClass.name().endsWith("ModelTest") ? MODEL : UNIT;
        }
    }

    MavenModule module() {
        return testClass.module();
    }

    boolean sharesJvmWith(Job other) {
        return kind == other.kind && module().equals(other.module());
    }
}
