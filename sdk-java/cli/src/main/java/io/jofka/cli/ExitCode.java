package io.jofka.cli;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.LimitException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;

/** Exit codes for scripts. */
enum ExitCode {
    DONE(0, "success"),
    REFUSED(1, "the cluster rejected the request; nothing was changed"),
    USAGE(2, "invalid command line"),
    UNREACHABLE(3, "no node could be reached, or none could handle the request"),
    UNKNOWN(4, "no response was received; the change may have been made"),
    INPUT(5, "a file or record could not be read, or the output could not be written"),
    PARTLY(6, "only part of the input was stored, or of the selected jobs changed; the message says how much, and why"),
    TIMED_OUT(7, "the time limit of the command passed before the condition was met"),
    NOT_FOUND(8, "no record was found"),
    INTERRUPTED(130, "interrupted with Ctrl-C"),
    CLOSED(141, "the reader of the output closed it");

    private final int number;
    private final String meaning;

    ExitCode(int number, String meaning) {
        this.number = number;
        this.meaning = meaning;
    }

    int number() {
        return number;
    }

    String meaning() {
        return meaning;
    }

    static ExitCode of(JofkaException failure) {
        if (failure.isOutcomeUnknown()) {
            return UNKNOWN;
        }
        return switch (failure) {
            case ProblemException problem -> REFUSED;
            case UnreachableException nobody -> UNREACHABLE;
            case UnknownOutcomeException lost -> UNKNOWN;
            case LimitException full -> INPUT;
            case DataException data -> INPUT;
        };
    }
}
