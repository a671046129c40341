package io.jofka.node.backup.restore;

import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.NodeConfigKeys;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Chooses how many offsets a restore leaves unused after the restored records. Blocks. */
final class GapSize {
    private GapSize() {}

    /** By default the configured gap, enlarged to skip the offsets that other restores and recoveries have used since. */
    static long of(RestoreInput input) {
        Long given = input.request().spec().offsetGap();
        long size = Long.parseLong(input.configs().nodeValue(input.ownImage(), NodeConfigKeys.RECOVERY_GAP));
        if (given != null) {
            return given;
        } else if (size == 0 || input.request().isCopy() || input.backup().getLacksIds()) {
            return 0;
        }
        List<SavedLog> logs = input.backup().getLogsList().stream()
                .filter(log -> input.request().matches(log.getTopic()))
                .toList();
        Map<String, Long> used = TierTables.endsOfDeletedGaps(input.ownImage());
        long ahead = logs.stream()
                .filter(log -> log.getPartition() == 0)
                .mapToLong(log -> used.getOrDefault(log.getFirstId(), 0L) - log.getEndOffset())
                .reduce(aheadInLaterBackups(input.source(), logs), Math::max);
        return size * (1 + (ahead + size / 2) / size);
    }

    private static long aheadInLaterBackups(SourceBackup chosen, List<SavedLog> logs) {
        Function<SavedLog, String> name = log -> log.getTopic() + "-" + log.getPartition();
        Map<String, Long> ends = logs.stream().collect(Collectors.toMap(name, SavedLog::getEndOffset));
        String generation = chosen.directory().generation();
        return chosen.source().generations().stream()
                .flatMap(directory -> chosen
                        .source()
                        .newest(
                                directory,
                                listed -> listed.timeMs() > chosen.listed().timeMs(),
                                backup ->
                                        backup.getLogsList().stream().map(name).anyMatch(ends::containsKey))
                        .stream())
                .filter(later -> later.directory().generation().equals(generation)
                        || later.backup().getMetadata().getAncestorsList().contains(generation))
                .flatMap(later -> later.backup().getLogsList().stream())
                .mapToLong(log -> log.getEndOffset() - ends.getOrDefault(name.apply(log), log.getEndOffset()))
                .reduce(0, Math::max);
    }
}
