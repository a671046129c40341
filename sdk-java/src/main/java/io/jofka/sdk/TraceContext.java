package io.jofka.sdk;

import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Carries the W3C trace context in the headers of records, if the application has OpenTelemetry's API. Producers, listeners and
 * workers do this by themselves; a loop around {@code poll} calls {@link #enter}.
 */
public final class TraceContext {
    private static final String PARENT = "traceparent";
    private static final boolean IS_AVAILABLE = isAvailable();
    private static final Scope NONE = () -> {};

    private TraceContext() {}

    /** Restores the earlier context when it is closed, which must happen in the same thread. */
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private static boolean isAvailable() {
        try {
            return TraceContext.class
                    .getModule()
                    .canRead(Class.forName("io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator")
                            .getModule());
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    /** Makes the span that sent the record the current one, so that new spans and records continue its trace. */
    public static Scope enter(ConsumerRecord<?, ?> record) {
        return IS_AVAILABLE && hasParent(record.headers()) ? Propagation.enter(record) : NONE;
    }

    /** Returns the headers and those of the current span. */
    static List<Header> withCurrent(List<Header> headers) {
        return IS_AVAILABLE && !hasParent(headers) ? Propagation.inject(headers) : headers;
    }

    private static boolean hasParent(List<Header> headers) {
        for (int i = 0; i < headers.size(); i++) {
            if (headers.get(i).name().equals(PARENT)) {
                return true;
            }
        }
        return false;
    }

    /** Loaded only if the API is there. It leaves the global instance alone, which the application may not have set yet. */
    private static final class Propagation implements TextMapGetter<ConsumerRecord<?, ?>> {
        @SuppressWarnings("MustBeClosedChecker")
        static Scope enter(ConsumerRecord<?, ?> record) {
            return W3CTraceContextPropagator.getInstance()
                    .extract(Context.current(), record, new Propagation())
                    .makeCurrent()::close;
        }

        static List<Header> inject(List<Header> headers) {
            List<Header> all = new ArrayList<>(headers);
            W3CTraceContextPropagator.getInstance()
                    .inject(Context.current(), null, (none, name, value) -> all.add(Header.of(name, value)));
            return all;
        }

        @Override
        public Iterable<String> keys(ConsumerRecord<?, ?> record) {
            return record.headers().stream().map(Header::name).toList();
        }

        @Override
        public @Nullable String get(@Nullable ConsumerRecord<?, ?> record, String name) {
            return record == null ? null : record.header(name);
        }
    }
}
