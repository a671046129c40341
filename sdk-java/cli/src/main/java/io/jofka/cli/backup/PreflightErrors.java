package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what would stop a restore, so that all of it is reported before anything changes. Not thread-safe. */
public final class PreflightErrors {
    /** The restore has not begun. */
    public static final class PreflightException extends IOException {
        private static final long serialVersionUID = 1;

        private final String[] messages;

        private PreflightException(Set<String> all) {
            super("Nothing was restored.");
            this.messages = all.toArray(String[]::new);
        }

        public List<String> messages() {
            return List.of(messages);
        }
    }

    private final Set<String> messages = new LinkedHashSet<>();

    PreflightErrors() {}

    void add(String message) {
        messages.add(message);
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
    void checkPermission(Runnable request) {
        try {
            request.run();
        } catch (ProblemException e) {
            addIfDenied(e);
        }
    }

    void addIfDenied(ProblemException rejection) {
        if (rejection.is(Fault.FORBIDDEN) || rejection.is(Fault.UNAUTHENTICATED)) {
            add(rejection.problem().detail());
        }
    }

    void throwIfAny() throws PreflightException {
        if (!messages.isEmpty()) {
            throw new PreflightException(messages);
        }
    }
}
