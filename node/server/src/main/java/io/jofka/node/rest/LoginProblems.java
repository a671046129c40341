package io.jofka.node.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AuthenticationFailure;

/** Turns failed logins into responses that do not reveal which users exist. */
public final class LoginProblems {
    private static final System.Logger LOGGER = System.getLogger("io.jofka.rest");
    private static final int RETRY_SECONDS = 60;

    private LoginProblems() {}

    /** Logs the failure, too. */
    public static Problem of(AuthenticationFailure failure, String address) {
        if (failure.kind() == AuthenticationFailure.Kind.UNAVAILABLE) {
            return withReason(failure);
        }
        if (failure.kind() == AuthenticationFailure.Kind.THROTTLED) {
            return Problem.of(Fault.TOO_MANY_REQUESTS, "Too many failed logins; try again in a minute.")
                    .retryAfter(RETRY_SECONDS);
        }
        // an address has few attempts per minute, so it cannot fill the log
        LOGGER.log(System.Logger.Level.WARNING, "a REST login from {0} failed: {1}", address, failure.getMessage());
        return Problem.of(Fault.UNAUTHENTICATED, "The user does not exist or has another password.");
    }

    /** Unlike passwords, tokens and certificates cannot be guessed: the reason is no secret. */
    static Problem withReason(AuthenticationFailure failure) {
        return Problem.of(
                failure.kind() == AuthenticationFailure.Kind.REJECTED ? Fault.UNAUTHENTICATED : Fault.OVERLOADED,
                "Login failed: " + failure.getMessage() + ".");
    }
}
