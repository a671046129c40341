package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.clients.DailySchedule;
import io.jofka.tests.product.clients.MovingApplication;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.clients.TypedProducers;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Deletes every topic and queue, and lets a year pass. Groups and transactional ids expire, and the disks become nearly empty. */
final class ClearOut extends Action {
    /** The metadata, and the last segments of internal topics. */
    private static final long MAX_BYTES_OF_A_NODE = 1 << 20;

    private static final long MAX_BYTES_OF_THE_STORE = 64 << 10;

    ClearOut() {
        super(Kind.OPTIONAL, 1);
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        site.settle();
        world.clients(RestMember.class).forEach(RestMember::leave);
        world.clients(TransactionOwner.class).forEach(owner -> owner.end(false));
        site.repeatUntil(
                () -> "transactions do not end: " + world.api().get("/transactions"),
                () -> world.api().get("/transactions").findValuesAsText("state").stream()
                        .allMatch(state -> state.matches("empty|complete.*")));
        List.copyOf(world.model().queues().keySet())
                .forEach(queue -> Actions.run(world, "delete-queue queue=" + queue));
        world.clients(DailySchedule.class).forEach(DailySchedule::delete);
        world.clients(TypedProducers.class).forEach(TypedProducers::delete);
        world.model().topics().forEach(topic -> Actions.run(world, "delete-topic topic=" + topic.name()));
        // a backup stays until a later one is older than jofka.backup.keep
        Actions.run(world, "backup by=request");
        // it has the topic of the background load, which grows with the time that the plan takes
        long keptBytes = world.api().get("/backups").at("/items/0/bytes").asLong();
        Actions.run(world, "pass time=365d");
        // a coordinator ignores a jump of the calendar until it is loaded again
        Actions.run(world, "restart node=each");
        site.settle();
        for (String path : List.of("/groups", "/transactions")) {
            site.eventually(
                    Rule.CLEANUP,
                    () -> path + " still has " + world.api().get(path),
                    // the input of this group is kept for ever, and so are its offsets
                    () -> world.api()
                            .get(path)
                            .path("items")
                            .valueStream()
                            .allMatch(item -> item.path("name").asText().equals(MovingApplication.GROUP)));
        }
        awaitNearlyEmpty(site, site::storedObjects, keptBytes + MAX_BYTES_OF_THE_STORE);
        site.members()
                .forEach(node -> awaitNearlyEmpty(
                        site, () -> files(site.cluster().options(node).data()), MAX_BYTES_OF_A_NODE));
    }

    private static Map<String, byte[]> files(Path folder) {
        Map<String, byte[]> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(folder.relativize(file).toString(), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    private static void awaitNearlyEmpty(Site site, Supplier<Map<String, byte[]>> files, long maxBytes) {
        Map<String, Long> sizes = new TreeMap<>();
        List<String> withValues = new ArrayList<>();
        site.eventually(
                Rule.CLEANUP,
                () -> "values are left in " + withValues + ", and the files have these sizes: " + sizes,
                () -> {
                    sizes.clear();
                    withValues.clear();
                    try {
                        files.get().forEach((name, bytes) -> {
                            String content = withoutZeros(bytes.clone());
                            sizes.put(name, (long) content.length());
                            if (content.contains(Batch.VALUE_PREFIX)) {
                                withValues.add(name);
                            }
                        });
                    } catch (UncheckedIOException e) {
                        // a file was deleted meanwhile
                        return false;
                    }
                    return withValues.isEmpty()
                            && sizes.values().stream().mapToLong(size -> size).sum() <= maxBytes;
                });
    }

    /** Journals and indexes are created at their full size. */
    private static String withoutZeros(byte[] bytes) {
        int length = 0;
        for (byte value : bytes) {
            if (value != 0) {
                bytes[length++] = value;
            }
        }
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }
}
