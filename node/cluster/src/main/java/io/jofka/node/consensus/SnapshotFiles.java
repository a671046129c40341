package io.jofka.node.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.FileRawSnapshotReader;
import org.apache.kafka.snapshot.SnapshotPath;
import org.apache.kafka.snapshot.Snapshots;

/**
 * The snapshots of a metadata log that is not open.
 *
 * @param damaged the files that are not intact
 * @param sufficient whether the others and the log contain all metadata
 */
record SnapshotFiles(List<Path> damaged, boolean sufficient, long logStart) {
    static SnapshotFiles in(Path log) {
        try (Stream<Path> listed = Files.list(log)) {
            List<Path> files = listed.sorted().toList();
            Optional<Path> first = files.stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .findFirst();
            long start = first.map(RaftLogCheck::firstIndex).orElse(0L);
            // the first leader copies the voters from the first snapshot into the log
            boolean sufficient = start == 0 && first.isPresent() && Files.size(first.get()) > 0;
            List<Path> damaged = new ArrayList<>();
            for (SnapshotPath snapshot : files.stream()
                    .flatMap(file -> Snapshots.parse(file).stream())
                    .toList()) {
                if (snapshot.partial() || snapshot.deleted()) {
                    continue;
                }
                if (isIntact(log, snapshot.snapshotId())) {
                    sufficient |= snapshot.snapshotId().offset() >= start;
                } else {
                    damaged.add(snapshot.path());
                }
            }
            return new SnapshotFiles(damaged, sufficient, start);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot check the metadata snapshots: " + e.getMessage(), e);
        }
    }

    private static boolean isIntact(Path log, OffsetAndEpoch id) {
        try (FileRawSnapshotReader reader = FileRawSnapshotReader.open(log, id)) {
            return RaftDamage.isIntact(reader);
        }
    }

    /** Why the files do not contain all metadata; empty if they do, or if the log is new. */
    Optional<String> loss() {
        if (sufficient || (damaged.isEmpty() && logStart == 0)) {
            return Optional.empty();
        }
        return Optional.of(
                damaged.isEmpty()
                        ? "the snapshot up to index " + logStart + " is missing"
                        : "the snapshot " + damaged.getLast().getFileName() + " is damaged");
    }
}
