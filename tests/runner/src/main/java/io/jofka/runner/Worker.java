package io.jofka.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.runner.TestResult.Outcome;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The JVM in which tests run. It reads one job a line from standard input: the class, a tag expression and the names of
 * methods, separated by tabs. It prints results among the output of the tests, marked by a prefix.
 */
public final class Worker implements TestExecutionListener {
    static final String RESULT = "\u0001result ";
    static final String DONE = "\u0001done";

    /** Tests may replace {@code System.out}. */
    private static final FileOutputStream OUT = new FileOutputStream(FileDescriptor.out);

    private final PrintStream log = System.err;
    private final Map<TestIdentifier, Long> started = new ConcurrentHashMap<>();
    private final TestPlan plan;

    private Worker(TestPlan plan) {
        this.plan = plan;
    }

    public static void main(String[] args) throws IOException {
        try (LauncherSession session = LauncherFactory.openSession();
                BufferedReader jobs = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            for (String job = jobs.readLine(); job != null; job = jobs.readLine()) {
                run(session, List.of(job.split("\t", -1)));
                send(DONE);
            }
        }
        // threads that a test has left would keep the JVM alive
        System.exit(0);
    }

    private static void run(LauncherSession session, List<String> job) {
        try {
            TestPlan plan = session.getLauncher()
                    .discover(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(job.getFirst()))
                            .filters(filter(TagFilter.includeTags(job.get(1)), job.subList(2, job.size())))
                            .build());
            session.getLauncher().execute(plan, new Worker(plan));
        } catch (RuntimeException | LinkageError e) {
            e.printStackTrace(System.err);
            send(new TestResult(Outcome.FAILED, "", 0, e.toString()));
        }
        // one test must not fail the next
        var _ = Thread.interrupted();
    }

    private static PostDiscoveryFilter filter(PostDiscoveryFilter tags, List<String> methods) {
        return (TestDescriptor test) -> {
            if (!(test.getSource().orElse(null) instanceof MethodSource source)) {
                return test.isTest() ? tags.apply(test) : FilterResult.included("its methods are filtered");
            }
            boolean isSelected =
                    tags.apply(test).included() && (methods.isEmpty() || methods.contains(source.getMethodName()));
            if (!isSelected) {
                send(new TestResult(Outcome.OMITTED, source.getMethodName(), 0, ""));
            }
            return FilterResult.includedIf(isSelected);
        };
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        started.put(test, System.nanoTime());
        if (test.isTest()) {
            log.println("=== " + test.getDisplayName());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        send(new TestResult(Outcome.SKIPPED, method(test), 0, reason));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Long began = started.remove(test);
        long millis = began == null ? 0 : (System.nanoTime() - began) / 1_000_000;
        Throwable thrown = result.getThrowable().orElse(null);
        if (thrown == null) {
            if (test.isTest()) {
                send(new TestResult(Outcome.PASSED, method(test), millis, ""));
            }
        } else if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            send(new TestResult(Outcome.SKIPPED, method(test), millis, String.valueOf(thrown.getMessage())));
        } else {
            log.println("=== FAILED: " + test.getDisplayName());
            thrown.printStackTrace(log);
            send(new TestResult(Outcome.FAILED, method(test), millis, describe(test, thrown)));
        }
    }

    private String describe(TestIdentifier test, Throwable thrown) {
        String method = method(test);
        boolean isOneOfSeveral = test.isTest() && !test.getDisplayName().startsWith(method + "(");
        String place = "";
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (frame.getLineNumber() > 0
                    && frame.getClassName().matches(".*(Test|Sim|Fuzz|IT)(\\$.*)?")
                    && frame.getClassName().startsWith("io.jofka.")) {
                place = frame.getFileName() + ":" + frame.getLineNumber() + ": ";
                break;
            }
        }
        String message = thrown instanceof AssertionError ? String.valueOf(thrown.getMessage()) : thrown.toString();
        return (isOneOfSeveral ? test.getDisplayName() + ": " : "") + place + message.strip();
    }

    /** The method of a test, which for a dynamic test is its factory. */
    private String method(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        return source instanceof MethodSource method
                ? method.getMethodName()
                : plan.getParent(test).map(this::method).orElse("");
    }

    private static void send(TestResult result) {
        send(RESULT + result.encode());
    }

    private static synchronized void send(String line) {
        try {
            OUT.write((line + "\n").getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
