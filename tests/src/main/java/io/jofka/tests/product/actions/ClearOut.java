package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.clients.DailySchedule;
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
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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
        List<Path> unfinished = unfinishedUploads(site.store());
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
        // what a killed node has left goes with the next upload, once it is old by the clock of the file server
        unfinished.forEach(ClearOut::makeOld);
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
                    () -> world.api().get(path).path("items").isEmpty());
        }
        awaitNearlyEmpty(site, site.store(), keptBytes + MAX_BYTES_OF_THE_STORE);
        site.members()
                .forEach(node ->
                        awaitNearlyEmpty(site, site.cluster().options(node).data(), MAX_BYTES_OF_A_NODE));
    }

    private static List<Path> unfinishedUploads(Path store) {
        try (Stream<Path> files = Files.list(store.resolve(".uploads"))) {
            return files.toList();
        } catch (NoSuchFileException withoutUploads) {
            return List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** That clock does not jump with the calendar of the nodes. */
    private static void makeOld(Path file) {
        try {
            Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        } catch (NoSuchFileException finished) {
            // its upload was still running
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void awaitNearlyEmpty(Site site, Path folder, long maxBytes) {
        Map<Path, Long> sizes = new TreeMap<>();
        List<Path> withValues = new ArrayList<>();
        site.eventually(
                Rule.CLEANUP,
                () -> "values are left in " + withValues + ", and the files have these sizes: " + sizes,
                () -> {
                    sizes.clear();
                    withValues.clear();
                    try (Stream<Path> files = Files.walk(folder)) {
                        for (Path file : files.filter(Files::isRegularFile).toList()) {
                            String content = withoutZeros(Files.readAllBytes(file));
                            sizes.put(folder.relativize(file), (long) content.length());
                            if (content.contains(Batch.VALUE_PREFIX)) {
                                withValues.add(folder.relativize(file));
                            }
                        }
                    } catch (IOException | UncheckedIOException e) {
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
