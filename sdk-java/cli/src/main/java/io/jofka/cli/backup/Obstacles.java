package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what would stop a restore, so that all of it is reported before anything changes. Not thread-safe. */
public final class Obstacles {
    /** The restore has not begun. */
    public static final class Found extends IOException {
        private static final long serialVersionUID = 1;

        private final String[] sentences;

        private Found(Set<String> all) {
            super("Nothing was restored.");
            this.sentences = all.toArray(String[]::new);
        }

        public List<String> sentences() {
            return List.of(sentences);
        }
    }

    private final Set<String> sentences = new LinkedHashSet<>();

    Obstacles() {}

    void add(String sentence) {
        sentences.add(sentence);
    }

    /** Runs a request that changes nothing; its rejection is an obstacle. */
    void check(String subject, Runnable request) {
        try {
            request.run();
        } catch (ProblemException e) {
            add(subject + ": " + e.problem().detail());
        }
    }

    /** Runs a request that changes nothing, for a resource that need not exist. Only a missing right is an obstacle. */
    void checkRight(Runnable request) {
        try {
            request.run();
        } catch (ProblemException e) {
            addIfDenied(e);
        }
    }

    void addIfDenied(ProblemException refusal) {
        if (refusal.is(Fault.FORBIDDEN) || refusal.is(Fault.UNAUTHENTICATED)) {
            add(refusal.problem().detail());
        }
    }

    void throwIfAny() throws Found {
        if (!sentences.isEmpty()) {
            throw new Found(sentences);
        }
    }
}
