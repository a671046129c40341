package io.jofka.tests;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** With {@code -Dtools.required=true}, a test that would be skipped for a missing tool fails. Applies to all tests. */
public final class RequiredTools implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {
    private static Throwable checked(Throwable thrown) {
        return thrown instanceof TestAbortedException && Boolean.getBoolean("tools.required")
                ? new AssertionError("no test may be skipped: " + thrown.getMessage(), thrown)
                : thrown;
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw checked(thrown);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw checked(thrown);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
        throw checked(thrown);
    }
}
