package io.jofka.node.live.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Memory, garbage collection, threads, processor, open files and uptime of the process. Thread-safe. */
public final class ProcessGauges implements AutoCloseable {
    private @Nullable JvmGcMetrics collections;
    private boolean closed;

    /** Call once. Takes a tenth of a second, so call it when the node has started. */
    public synchronized void register(MeterRegistry metrics) {
        if (closed) {
            return;
        }
        collections = new JvmGcMetrics();
        List.<MeterBinder>of(
                        new JvmMemoryMetrics(),
                        collections,
                        new JvmThreadMetrics(),
                        new ProcessorMetrics(),
                        new FileDescriptorMetrics(),
                        new UptimeMetrics())
                .forEach(binder -> binder.bindTo(metrics));
    }

    /** Stops listening to the garbage collectors. */
    @Override
    public synchronized void close() {
        closed = true;
        if (collections != null) {
            collections.close();
        }
    }
}
