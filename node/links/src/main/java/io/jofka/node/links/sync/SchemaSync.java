package io.jofka.node.links.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.links.kafka.SourceRegistry;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.registry.machine.RegistryError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;

/** Copies the schemas of a link's source with their ids, and the compatibility levels. Not thread-safe. */
final class SchemaSync {
    /** Schemas that are registered here get ids so far above the source's that no later or lost one of the source has the same. */
    static final int RESERVED_IDS = 1_000_000;

    /** A new id shows at once that something has changed. Other changes are found only by reading all subjects. */
    private static final long SCAN_PERIOD_MS = 60_000;

    /** An invalid schema, an invalid subject, and a schema over a limit. */
    private static final Set<Integer> UNSUPPORTED = Set.of(42201, 42208, 42209);

    /**
     * @param conflicts what means something else here, or could not be stored
     * @param unsupported what this cluster cannot have
     */
    record Result(List<String> conflicts, List<String> unsupported) {
        List<String> all() {
            return Stream.concat(conflicts.stream(), unsupported.stream()).toList();
        }
    }

    private record Version(String subject, int number, boolean isDeleted) {
        String path() {
            return SourceRegistry.path("/subjects", subject) + "/versions/" + number + "?deleted=true";
        }
    }

    private final LinkContext context;

    /** The ids of the versions that are known to be equal in both registries. */
    private final Map<Version, Integer> equal = new HashMap<>();

    private Result last = new Result(List.of(), List.of());
    private int highestId;
    private int scannedMaxId = -1;
    private long scannedMs;

    SchemaSync(LinkContext context) {
        this.context = context;
    }

    Report runIfDue(LinkRow link, SourceRegistry source) {
        return report(runIfDue0(link, source));
    }

    Report run(LinkRow link, SourceRegistry source, boolean dryRun) {
        return report(run0(link, source, dryRun));
    }

    private static Report report(Result result) {
        Report report = new Report();
        result.all().forEach(one -> report.error("schema", one, ""));
        return report;
    }

    Result runIfDue0(LinkRow link, SourceRegistry source) {
        boolean isDue = maxId(source) != scannedMaxId || Math.abs(context.wallMs() - scannedMs) >= SCAN_PERIOD_MS;
        return isDue ? run0(link, source, false) : last;
    }

    /** After a promotion it only adds versions, so that clearing out the source changes nothing here. */
    Result run0(LinkRow link, SourceRegistry source, boolean dryRun) {
        int maxId = maxId(source);
        boolean onlyAdds = LinkRows.hasPromoted(context.image(), link.getName());
        Result result = new Result(new ArrayList<>(), new ArrayList<>());
        SortedSet<String> subjects = source.subjects();
        List<Version> waiting = new ArrayList<>();
        for (String subject : subjects) {
            List<Version> versions = versions(source, subject);
            // the newest of those that were compared
            if (versions.reversed().stream()
                    .filter(equal::containsKey)
                    .limit(1)
                    .anyMatch(version -> hasOtherId(source, version))) {
                equal.keySet().removeIf(version -> version.subject().equals(subject));
            }
            waiting.addAll(versions);
        }
        waiting.removeIf(version -> equal.containsKey(version) && (onlyAdds || hasSameState(version)));
        // a version that references others succeeds in a later pass
        for (int before = Integer.MAX_VALUE; waiting.size() < before && !waiting.isEmpty(); ) {
            before = waiting.size();
            result.conflicts().clear();
            result.unsupported().clear();
            waiting.removeIf(version -> copy(source, version, dryRun, link.getAdopt(), onlyAdds, result));
        }
        if (!dryRun && !link.getHasReservedIds()) {
            attempt("The ids of the source", result, () -> reserveIds(link, Math.max(maxId(source), highestId)));
        }
        if (!dryRun && !onlyAdds) {
            Stream.concat(Stream.of(""), subjects.stream())
                    .forEach(subject -> copyCompatibility(source, subject, result));
        }
        scannedMaxId = maxId;
        scannedMs = context.wallMs();
        last = result;
        return result;
    }

    /** The highest id that the source has issued, as far as it tells. */
    private int maxId(SourceRegistry source) {
        return source.find("/schemas/max-id")
                .or(() -> source.find("/schemas/ids/" + Math.max(1, highestId) + "?fetchMaxId=true"))
                .map(found -> found.path("maxId").asInt())
                .orElse(0);
    }

    /** In this order, a version that is registered meanwhile is not taken for a deleted one. */
    private static List<Version> versions(SourceRegistry source, String subject) {
        String path = SourceRegistry.path("/subjects", subject) + "/versions";
        List<Integer> all = numbers(source.find(path + "?deleted=true"));
        Set<Integer> live = Set.copyOf(numbers(source.find(path)));
        return all.stream()
                .map(number -> new Version(subject, number, !live.contains(number)))
                .toList();
    }

    private static List<Integer> numbers(Optional<JsonNode> list) {
        return list.stream().flatMap(JsonNode::valueStream).map(JsonNode::asInt).toList();
    }

    /** After a permanent deletion, the source uses the numbers of the versions again. */
    private boolean hasOtherId(SourceRegistry source, Version version) {
        return !source.find(version.path())
                .map(found -> found.path("id").asInt())
                .equals(Optional.ofNullable(equal.get(version)));
    }

    private boolean hasSameState(Version version) {
        return context.schemas()
                .isDeleted(version.subject(), version.number())
                .equals(Optional.of(version.isDeleted()));
    }

    private boolean copy(
            SourceRegistry source, Version version, boolean dryRun, boolean adopts, boolean onlyAdds, Result result) {
        String what = "Version " + version.number() + " of subject " + version.subject();
        if (!(source.find(version.path()).orElse(null) instanceof ObjectNode found)) {
            result.unsupported().add(what + " cannot be copied: the registry lists it, but does not return it.");
            return false;
        }
        highestId = Math.max(highestId, found.path("id").asInt());
        Optional<Integer> replacedId = context.schemas()
                .id(version.subject(), version.number())
                .filter(id -> adopts && !onlyAdds && id != found.path("id").asInt());
        if (replacedId.isPresent()) {
            String aside = version.subject() + ".lost-" + replacedId.get();
            boolean isFree = attempt(what, result, () -> {
                // the version here stays unless that of the source can be stored
                context.schemas().add(aside + "-successor", found, true);
                if (!dryRun) {
                    context.schemas().move(version.subject(), version.number(), aside);
                }
            });
            if (!isFree || dryRun) {
                return isFree;
            }
        }
        boolean exists =
                context.schemas().isDeleted(version.subject(), version.number()).isPresent();
        boolean onlyCompares = dryRun || hasSameState(version) || (exists && onlyAdds);
        return attempt(what, result, () -> {
            context.schemas().add(version.subject(), found.put("deleted", version.isDeleted()), onlyCompares);
            equal.put(version, found.path("id").asInt());
        });
    }

    private void reserveIds(LinkRow link, int maxId) {
        context.schemas()
                .reserveIds(Math.clamp((long) maxId + RESERVED_IDS, 0, Math.max(maxId, Integer.MAX_VALUE / 2)));
        context.table().changeLink(link.getName(), row -> row.setHasReservedIds(true));
    }

    private void copyCompatibility(SourceRegistry source, String subject, Result result) {
        source.find(SourceRegistry.path("/config", subject))
                .map(config -> config.path("compatibilityLevel")
                        .asText(config.path("compatibility").asText()))
                .filter(level -> !level.isEmpty() && !subject.startsWith(":."))
                .ifPresent(level -> attempt(
                        "The compatibility level of " + (subject.isEmpty() ? "the registry" : subject),
                        result,
                        () -> context.schemas().setCompatibility(subject, level)));
    }

    private static boolean attempt(String what, Result result, Runnable change) {
        try {
            change.run();
            return true;
        } catch (RegistryError e) {
            (UNSUPPORTED.contains(e.code()) ? result.unsupported() : result.conflicts())
                    .add(Sentences.withFullStop(what + " cannot be copied: " + e.getMessage()));
            return false;
        }
    }
}
