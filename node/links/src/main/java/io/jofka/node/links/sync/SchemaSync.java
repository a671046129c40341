package io.jofka.node.links.sync;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.api.RegistryReader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Finding;
import io.jofka.node.links.kafka.SourceException;
import io.jofka.node.links.kafka.SourceRegistry;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.LinkOrigins;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.machine.SchemaCopy;
import io.jofka.node.registry.machine.SchemaCopy.Policy;
import io.jofka.node.registry.machine.SchemaIdentity;
import io.jofka.node.registry.proto.StoredVersion;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the schemas and compatibility levels of a link's source, and has them copied. Not thread-safe. */
final class SchemaSync {
    /** A new id shows at once that something has changed. Other changes are found only by reading all subjects. */
    private static final long SCAN_PERIOD_MS = 60_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final LinkContext context;
    /** The subjects whose versions were all read and found equal. */
    private final Set<String> compared = new HashSet<>();

    private List<Finding> last = List.of();
    /** The registry of the source, as the last plan saw it. */
    private RegistryState there = new RegistryState(FeatureTable.EMPTY);

    private int highestId;
    private int scannedMaxId = -1;
    private long scannedMs;
    private long readBytes;

    SchemaSync(LinkContext context) {
        this.context = context;
    }

    Report runIfDue(LinkRow link, SourceRegistry source) {
        boolean isDue = new RegistryReader(source::find, Set.of()).maxId(highestId) != scannedMaxId
                || Math.abs(context.wallMs() - scannedMs) >= SCAN_PERIOD_MS;
        return isDue ? run(link, source, false) : new Report().add(new Report(List.of(), last));
    }

    Report run(LinkRow link, SourceRegistry source, boolean dryRun) {
        RegistryReader reader = new RegistryReader(source::find, new LinkedHashSet<>());
        Report report = new Report();
        long startMs = context.wallMs();
        try {
            // first, so that what is copied meanwhile is not taken for deleted
            RegistryState here = context.schemas().reads().awaitLatestState();
            int maxId = reader.maxId(highestId);
            readBytes = 0;
            highestId = 0;
            ObjectNode content = JSON.createObjectNode();
            Set<String> subjects = reader.subjects();
            subjects.add(RegistryState.GLOBAL);
            subjects.forEach(subject -> read(reader, here, subject, content));
            // a subject may also be missing from the list for lack of rights
            var own = link.getAdopt() ? here.subjects("") : here.copiedFrom(link.getSourceClusterId());
            for (String subject : own.filter(name -> !subjects.contains(name)).toList()) {
                try {
                    read(reader, here, subject, content);
                    subjects.add(subject);
                } catch (SourceException e) {
                    reader.unsupported().add("the subject " + subject + ": " + e.getMessage());
                }
            }
            int issued = Math.max(highestId, reader.maxId(highestId));
            boolean isFollowed =
                    link.getOrigins().getRecordsList().contains(context.image().clusterId());
            int reserved = link.getHasReservedIds() || isFollowed ? 0 : LinkOrigins.above(issued);
            Policy policy = Policy.ofLink(LinkRows.mirrors(context.image(), link), link.getAdopt());
            SchemaCopy.Plan plan = plan(link, here, content.put("maxId", issued), policy, subjects, reserved);
            report.add(new Report(plan.texts(), plan.findings()));
            for (String what : reader.unsupported()) {
                report.findings().add(Finding.note(SchemaCopy.UNSUPPORTED, "", "Cannot copy " + what, ""));
            }
            if (!dryRun) {
                storeForeignIds(link, here);
                context.schemas().apply(plan);
                if (reserved > 0 && plan.result().maxId() >= reserved) {
                    context.table().changeLink(link.getName(), row -> row.setHasReservedIds(true));
                }
                compared.addAll(subjects);
                plan.findings().stream().filter(Finding::blocks).forEach(error -> compared.remove(error.subject()));
                scannedMaxId = maxId;
                scannedMs = startMs;
            }
        } catch (RegistryError e) {
            String message = "The schemas cannot be copied: " + e.getMessage();
            report.findings().add(Finding.error("schemas-not-stored", "", message, ""));
        }
        last = List.copyOf(report.findings());
        return report;
    }

    /** After a run: the link with the ids that have another schema at the source, and without the unconfirmed ones that the source has. */
    LinkRow.Builder withComparedIds(LinkRow.Builder link, RegistryState here) {
        var unconfirmed = link.getUnconfirmedSchemaIdsList().stream()
                .filter(id -> here.hasSchema(id) && !there.hasSchema(id))
                .toList();
        var foreign = ids(there, there.subjects(""))
                .filter(id -> differs(id, here))
                .sorted()
                .toList();
        return link.clearUnconfirmedSchemaIds()
                .addAllUnconfirmedSchemaIds(unconfirmed)
                .clearForeignSchemaIds()
                .addAllForeignSchemaIds(foreign);
    }

    /** After a run: throws a problem if the schemas of these topics have ids that mean other schemas here. */
    void requireFreeIds(List<SourceTopic> topics, RegistryState here) {
        var subjects = topics.stream().flatMap(topic -> Stream.of(topic.name() + "-key", topic.name() + "-value"));
        List<Integer> taken =
                ids(there, subjects).filter(id -> differs(id, here)).toList();
        if (!taken.isEmpty()) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The topics use schema ids that this cluster has given to other schemas: " + Sentences.list(taken)
                            + ". Their records would be decoded wrongly. Permanently delete those schemas here, or exclude the topics.");
        }
    }

    static Stream<Integer> ids(RegistryState registry, Stream<String> subjects) {
        return subjects.flatMap(subject -> registry.versions(subject, true))
                .map(StoredVersion::getId)
                .distinct();
    }

    private boolean differs(int id, RegistryState here) {
        return here.schema(id)
                .filter(own -> !SchemaIdentity.areEqual(own, there.requireSchema(id)))
                .isPresent();
    }

    private void storeForeignIds(LinkRow link, RegistryState here) {
        if (!withComparedIds(link.toBuilder(), here).build().equals(link)) {
            context.table().changeLink(link.getName(), row -> withComparedIds(row, here));
        }
    }

    /** After a permanent deletion, the source uses the numbers again. So the newest version that both sides have is always read. */
    private void read(RegistryReader reader, RegistryState here, String subject, ObjectNode content) {
        boolean isEqual = false;
        boolean hasProbed = !compared.contains(subject);
        for (var listed : reader.versions(subject).descendingMap().entrySet()) {
            int number = listed.getKey();
            boolean isDeleted = listed.getValue();
            StoredVersion own = here.version(subject, number, true).orElse(StoredVersion.getDefaultInstance());
            if (isEqual && own.getDeleted() == isDeleted && !own.getOrigin().isEmpty()) {
                Map<String, Object> known = new HashMap<>(Map.of("subject", subject, "version", number));
                var references = here.requireSchema(own.getId()).getReferencesList().stream()
                        .map(to ->
                                Map.of("name", to.getName(), "subject", to.getSubject(), "version", to.getVersion()));
                known.putAll(Map.of("id", own.getId(), "deleted", isDeleted, "references", references.toList()));
                add(known, content);
            } else {
                int id = add(reader.version(subject, number, isDeleted), content);
                isEqual |= !hasProbed && id > 0 && own.getId() == id;
                hasProbed |= own.getId() > 0;
            }
        }
        ObjectNode level = JSON.<ObjectNode>valueToTree(reader.config(subject)).retain(RegistryState.LEVEL);
        content.withArray("settings").addObject().put("subject", subject).set("values", level);
    }

    /** Returns its id; 0 if it is empty. */
    private int add(Map<String, Object> version, ObjectNode content) {
        ObjectNode json = JSON.valueToTree(version);
        readBytes += json.toString().length();
        if (readBytes > 2 * context.schemas().maxBytes()) {
            throw new SourceException("The schemas of the source are far larger than jofka.registry.max-bytes.");
        } else if (!json.isEmpty()) {
            content.withArray("versions").add(json);
        }
        highestId = Math.max(highestId, json.path("id").asInt());
        return json.path("id").asInt();
    }

    /** Copies one schema with all that it references. A wrong id costs the source one request. */
    void copyOne(LinkRow link, RegistryReader reader, int id) {
        RegistryState here = context.schemas().reads().state();
        ObjectNode content = JSON.createObjectNode();
        var users = reader.get().apply("/schemas/ids/" + id + "/versions?deleted=true");
        Deque<Object> open = new ArrayDeque<>(RegistryReader.items(users.orElse(List.of())));
        Set<String> subjects = new LinkedHashSet<>();
        for (Set<String> seen = new HashSet<>(); !open.isEmpty(); ) {
            Map<String, Object> name = RegistryReader.members(open.remove());
            if (name.get("subject") instanceof String subject
                    && name.get("version") instanceof Integer number
                    && seen.add(number + subject)) {
                var version =
                        reader.version(subject, number, reader.versions(subject).getOrDefault(number, false));
                add(version, content);
                subjects.add(subject);
                open.addAll(RegistryReader.items(version.getOrDefault("references", List.of())));
            }
        }
        if (!subjects.isEmpty()) {
            context.schemas()
                    .apply(plan(link, here, content.put("maxId", reader.maxId(id)), Policy.LINK_ADDS, subjects, 0));
        }
    }

    private SchemaCopy.Plan plan(
            LinkRow link, RegistryState here, ObjectNode content, Policy policy, Set<String> subjects, int reserved) {
        SchemaCopy.Source source = context.schemas().read(content, policy, link.getSourceClusterId(), here);
        there = source.state();
        var selected = subjects.stream().map(SchemaCopy.Subject::new).toList();
        var scope = new SchemaCopy.Scope(selected, reserved, Map.of());
        return SchemaCopy.plan(here, source, policy, scope, context.schemas().maxBytes());
    }
}
