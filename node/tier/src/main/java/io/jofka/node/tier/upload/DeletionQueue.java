package io.jofka.node.tier.upload;

import io.jofka.node.controller.TableAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.tier.store.ObjectStore;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Deletes objects and retired folders after the delete delay. What a restart forgets is found again by listing. */
final class DeletionQueue {
    /** About 10 MB. */
    private static final int MAX_KEYS = 50_000;

    private static final int PARALLEL = 4;
    private static final int KEYS_PER_JOB = 64;
    private static final int TIMEOUT_MS = 10_000;

    private final UploadContext context;
    private final TableAdmin tables;
    private final UploadContext.Job deleting;

    /** When each key may be deleted, earliest first. */
    private final Map<String, Long> keys = new LinkedHashMap<>();

    private final Map<String, UploadContext.Job> retired = new TreeMap<>();
    private final Set<String> emptiedOnce = new HashSet<>();

    DeletionQueue(UploadContext context, TableAdmin tables) {
        this.context = context;
        this.tables = tables;
        deleting = context.new Job("delete objects");
    }

    /** Returns false if too many keys are waiting. */
    boolean add(String key) {
        if (keys.size() >= MAX_KEYS) {
            return false;
        }
        keys.putIfAbsent(key, context.nowMs() + context.settings.deleteDelayMs());
        return true;
    }

    Stream<UploadContext.Job> jobs() {
        return Stream.concat(Stream.of(deleting), retired.values().stream());
    }

    void deleteDueObjects() {
        long nowMs = context.nowMs();
        List<String> due = keys.entrySet().stream()
                .takeWhile(entry -> entry.getValue() <= nowMs)
                .limit(KEYS_PER_JOB)
                .map(Map.Entry::getKey)
                .toList();
        if (deleting.isReady() && !due.isEmpty()) {
            deleting.run(() -> delete(due));
        }
    }

    private CompletableFuture<Void> delete(List<String> due) {
        CompletableFuture<?>[] lanes = new CompletableFuture<?>[PARALLEL];
        Arrays.fill(lanes, CompletableFuture.allOf());
        for (int i = 0; i < due.size(); i++) {
            String key = due.get(i);
            lanes[i % PARALLEL] = lanes[i % PARALLEL].thenCompose(_ -> context.store
                    .delete(key)
                    .whenCompleteAsync(
                            (_, failure) -> {
                                // a key that cannot be deleted goes to the back, so that it does not block the others
                                if (keys.remove(key) != null && failure != null) {
                                    var _ = add(key);
                                }
                            },
                            context.executor));
        }
        return CompletableFuture.allOf(lanes);
    }

    /** Deletes the objects in retired directories, if this is the unfenced broker with the lowest id. */
    void emptyRetiredDirectories(Supplier<ClusterImage> images) {
        ClusterImage image = images.get();
        boolean responsible = image.nodes().stream()
                .filter(node -> node.broker() && !node.fenced())
                .limit(1)
                .anyMatch(node -> node.id() == context.node.nodeId());
        String generation = TierTables.generation(image).orElse("") + "/";
        Set<String> directories = TierTables.keys(image, TierTables.RETIRED).stream()
                .filter(directory -> responsible && directory.startsWith(generation))
                .collect(Collectors.toSet());
        retired.keySet().retainAll(directories);
        emptiedOnce.retainAll(directories);
        for (String directory : directories) {
            if (!retired.containsKey(directory)) {
                UploadContext.Job job = context.new Job("empty " + directory);
                job.deferByMs(context.settings.deleteDelayMs());
                retired.put(directory, job);
            }
        }
        if (retired.values().stream().noneMatch(UploadContext.Job::isRunning)) {
            retired.entrySet().stream()
                    .filter(entry -> entry.getValue().isReady())
                    .findFirst()
                    .ifPresent(entry -> empty(entry.getKey(), entry.getValue(), images));
        }
    }

    private void empty(String directory, UploadContext.Job job, Supplier<ClusterImage> images) {
        job.run(() -> context.list(
                        directory,
                        "",
                        page -> delete(page.stream().map(ObjectStore.Entry::key).toList()))
                // the store keeps the objects that backups name
                .thenCompose(_ -> context.store.list(directory, ""))
                .thenComposeAsync(
                        left -> {
                            if (emptiedOnce.add(directory) || !left.isEmpty()) {
                                job.deferByMs(context.settings.latePutMs());
                                return CompletableFuture.allOf();
                            }
                            // repeated until an image is without the row
                            job.deferByMs(context.settings.deleteDelayMs());
                            long revision = images.get().table(TierTables.STATE).revision();
                            return CompletableFuture.allOf(tables.change(
                                    TierTables.STATE,
                                    revision,
                                    Map.of(TierTables.RETIRED + directory, Optional.empty()),
                                    TIMEOUT_MS));
                        },
                        context.executor));
    }
}
