package io.jofka.node.links.sync;

import com.google.common.util.concurrent.RateLimiter;
import com.google.common.util.concurrent.Uninterruptibles;
import io.jofka.api.RegistryReader;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourceRegistry;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.registry.machine.RegistryError;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/** Asks the sources of links for a schema that a reader of a copy needs before the next round. Thread-safe; blocks. */
public final class UnknownSchemas {
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final long PAUSE_MS = 30_000;

    private final LinkContext context;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final RateLimiter perSecond = RateLimiter.create(10);
    private final Map<String, Long> failedMs = new ConcurrentHashMap<>();

    public UnknownSchemas(LinkContext context) {
        this.context = context;
    }

    /** @param name an id or a GUID */
    public void copy(String name) {
        failedMs.values().removeIf(time -> Math.abs(context.wallMs() - time) > PAUSE_MS);
        for (LinkRow link : LinkRows.links(context.image())) {
            boolean follows = new OriginSync(context).copiesSchemas(link)
                    && !link.getPaused()
                    && !context.copies(link, _ -> true).isEmpty();
            if (follows && Uninterruptibles.tryLockUninterruptibly(lock, MAX_WAIT)) {
                try {
                    if (!failedMs.containsKey(link.getName())
                            && !context.schemas().reads().state().knows(name)
                            && perSecond.tryAcquire(MAX_WAIT)) {
                        var _ = context.sources().ask(link, source -> copy(link, source.registry(), name));
                    }
                } catch (SourceException | RegistryError e) {
                    failedMs.put(link.getName(), context.wallMs()); // the next round reports it
                } finally {
                    lock.unlock();
                }
            }
        }
    }

    private boolean copy(LinkRow link, SourceRegistry source, String name) {
        RegistryReader reader = new RegistryReader(source::find, new HashSet<>());
        Object id = name.matches("-?\\d+")
                ? Integer.valueOf(name)
                : reader.members("/schemas/guids/" + name).get("id");
        if (id instanceof Integer number && number > 0) {
            new SchemaSync(context).copyOne(link, reader, number);
        }
        return true;
    }
}
