package io.jofka.node.registry.machine;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import io.jofka.api.model.Finding;
import io.jofka.node.registry.proto.AddVersion;
import io.jofka.node.registry.proto.MoveVersion;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.RetiredId;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredSubject;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares this registry with another, and plans what an import, a restore or a link changes. Pure. */
public final class SchemaCopy {
    public static final String UNSUPPORTED = "schema-unsupported";
    private static final String REMEDY =
            "A version that only this cluster has can be removed: delete it, and then delete it permanently."
                    + " Records with its id then cannot be decoded, so first import it under another subject with that id.";
    private static final Map<String, String> DEFAULTS = Map.of(
            "compatibility", "BACKWARD", "compatibilityPolicy", "STRICT", "normalize", "false", "mode", "READWRITE");

    /**
     * The first four only add. A link that adopts mirrors, and also replaces the versions and levels that were set here. It names the
     * versions that only this registry has, also when it has promoted topics and only adds.
     */
    public enum Policy {
        IMPORT,
        RESTORE,
        LINK_ADDS,
        LINK_ADDS_AFTER_ADOPTING,
        LINK_MIRRORS,
        LINK_ADOPTS;

        /** @param mirrors whether all changes of the link's source follow */
        public static Policy ofLink(boolean mirrors, boolean adopts) {
            if (mirrors) {
                return adopts ? LINK_ADOPTS : LINK_MIRRORS;
            }
            return adopts ? LINK_ADDS_AFTER_ADOPTING : LINK_ADDS;
        }

        /** Why a version is not copied. An invalid schema, an invalid subject and a schema over a limit are no conflicts. */
        public Finding rejection(String subject, int number, int id, RegistryError error) {
            String what = switch (this) {
                case RESTORE -> "";
                case IMPORT -> "Cannot import version " + number + " of " + subject + " with id " + id + ": ";
                default -> "Version " + number + " of subject " + subject + " cannot be copied: ";
            };
            return this != RESTORE && Set.of(42201, 42208, 42209).contains(error.code())
                    ? Finding.note(UNSUPPORTED, subject, what + error.getMessage(), "")
                    : Finding.error("schema-conflict", subject, what + error.getMessage(), REMEDY);
        }
    }

    /**
     * @param origin the cluster id of a link's source, with which its copies are marked; otherwise empty
     * @param withoutGuid the ids for which the source has told no GUID
     * @param unread what the source has, but its state lacks
     */
    public record Source(RegistryState state, String origin, Set<Integer> withoutGuid, List<Finding> unread) {}

    /**
     * A subject of the source, or its global settings, and the name here.
     *
     * @param revives whether versions that are soft-deleted only here come back, also if the subject has live ones
     */
    public record Subject(String there, String here, boolean revives) {
        public Subject(String name) {
            this(name, name, false);
        }

        /** A version under another name loses the mark of the link that copied it, which would take it for deleted at the source. */
        private StoredVersion adapt(StoredVersion version) {
            return there.equals(here)
                    ? version
                    : version.toBuilder().clearOrigin().build();
        }
    }

    /** What is copied, besides the versions that it references. No id up to {@code maxId} is issued here afterwards. */
    public record Scope(List<Subject> subjects, int maxId, Map<Integer, RetiredId> retired) {
        /** With all ids that a registry has issued. */
        public static Scope withIds(List<Subject> subjects, RegistryState of) {
            var retired = of.retired().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            return new Scope(subjects, of.maxId(), retired);
        }
    }

    /** A sentence, its command, and the rows that the command changes after those before it. */
    public record Change(String text, RegistryCommand command, Map<String, Optional<ByteString>> rows) {}

    /** With the registry after all changes. */
    public record Plan(List<Change> changes, List<Finding> findings, RegistryState result) {
        public List<String> texts() {
            return changes.stream().map(Change::text).toList();
        }

        public List<RegistryCommand> added() {
            var commands = changes.stream().map(Change::command);
            return commands.filter(RegistryCommand::hasAdd).toList();
        }
    }

    private final Source source;
    private final RegistryState there;
    private final Policy policy;
    private final long maxBytes;
    private final List<Change> changes = new ArrayList<>();
    private final List<Finding> findings;
    private final Set<RegistryState.Usage> visited = new HashSet<>();
    /** By the names of the selected subjects. */
    private final Map<String, Boolean> revives = new TreeMap<>();

    private final boolean isLink;
    private final boolean isIntact;
    private final boolean mirrors;
    private RegistryState here;

    private SchemaCopy(RegistryState here, Source source, Policy policy, long maxBytes) {
        this.here = here;
        this.source = source;
        this.there = source.state();
        this.policy = policy;
        this.maxBytes = maxBytes;
        this.isLink = policy != Policy.IMPORT && policy != Policy.RESTORE;
        this.findings = new ArrayList<>(source.unread());
        // a source that has lost its data has not issued the copied ids, or gives them to other schemas
        this.isIntact = !isLink
                || here.subjects("")
                        .flatMap(subject -> here.versions(subject, true))
                        .filter(this::isCopy)
                        .map(StoredVersion::getId)
                        .allMatch(id -> there.schema(id)
                                .map(schema -> SchemaIdentity.areEqual(schema, here.requireSchema(id)))
                                .orElse(id <= there.maxId()));
        this.mirrors = isIntact && (policy == Policy.LINK_MIRRORS || policy == Policy.LINK_ADOPTS);
    }

    /** @param maxBytes the size up to which this registry may grow */
    public static Plan plan(RegistryState here, Source source, Policy policy, Scope scope, long maxBytes) {
        SchemaCopy copy = new SchemaCopy(here, source, policy, maxBytes);
        scope.subjects()
                .forEach(one -> copy.revives.put(one.here(), one.revives() || !here.hasVersions(one.here(), false)));
        // first, so that clients that register meanwhile get none of the source's ids
        Iterables.partition(new TreeMap<>(scope.retired()).entrySet(), 100)
                .forEach(some -> copy.reserve(copy.there.maxId(), some));
        copy.reserve(scope.maxId(), List.of());
        for (Subject subject : scope.subjects()) {
            copy.there
                    .versions(subject.there(), true)
                    .forEach(version -> copy.copyVersion(subject.here(), subject.adapt(version)));
            if (copy.isLink) {
                copy.followDeletions(subject.here());
                copy.followLevel(subject.here());
            } else {
                copy.addSettings(subject);
            }
        }
        return new Plan(copy.changes, copy.findings, copy.here);
    }

    private boolean isCopy(StoredVersion version) {
        return isLink && version.getOrigin().equals(source.origin());
    }

    private void reserve(int maxId, List<Map.Entry<Integer, RetiredId>> retired) {
        if (maxId > here.maxId() || !retired.isEmpty()) {
            RegistryCommand.Builder command = in(RegistryState.GLOBAL).setMaxId(maxId);
            retired.forEach(one -> command.putRetired(one.getKey(), one.getValue()));
            change("Reserve the schema ids up to " + maxId + ".", command);
        }
    }

    private void copyVersion(String subject, StoredVersion version) {
        int id = version.getId();
        if (!visited.add(new RegistryState.Usage(subject, version))) {
            return;
        } else if (policy != Policy.RESTORE || !here.hasSchema(id)) {
            for (var to : there.requireSchema(id).getReferencesList()) {
                copyVersion(to.getSubject(), there.requireVersion(to.getSubject(), to.getVersion(), true));
            }
        }
        String what = "version " + version.getNumber() + " of " + subject;
        StoredVersion copy = version.toBuilder().setOrigin(source.origin()).build();
        StoredVersion wanted = policy == Policy.RESTORE ? version : copy;
        StoredVersion own = here.version(subject, version.getNumber(), true).orElse(null);
        if (own == null || own.getId() != id) {
            reserve(there.maxId(), List.of());
            if (own != null && isLink) {
                makeRoom(subject, own, id);
            }
            change("Add " + what + " with the id " + id + ".", addition(subject, wanted));
        } else if (own.getDeleted() != version.getDeleted()
                && (isLink ? mirrors : own.getDeleted() && revives.getOrDefault(subject, false))) {
            change((own.getDeleted() ? "Undelete " : "Soft-delete ") + what + ".", addition(subject, wanted));
        } else {
            // also compares the schemas
            boolean marks = isLink && (own.getOrigin().isEmpty() || policy == Policy.LINK_ADOPTS);
            StoredVersion marked = own.toBuilder().setOrigin(source.origin()).build();
            change("Mark " + what + " as a copy.", addition(subject, marks ? marked : own));
            if (own.getDeleted() != version.getDeleted() && revives.containsKey(subject)) {
                String states = own.getDeleted() ? "soft-deleted here, but live" : "live here, but soft-deleted";
                keep(subject, what + " is " + states);
            }
        }
    }

    /** One of two versions with the same number goes to another subject, so that the records of both can be decoded. */
    private void makeRoom(String subject, StoredVersion own, int id) {
        var first = StoredVersion.newBuilder().setNumber(1).setId(id);
        RegistryCommand.Builder aside = addition(RegistryState.lost(subject, id), first.build());
        if (new RegistryMachine(here, maxBytes).decide(aside.build()).getStatus() != RegistryReply.Status.DONE) {
            return; // the addition tells why
        }
        if (policy == Policy.LINK_ADOPTS || (isIntact && isCopy(own))) {
            move(subject, own, false);
        } else if (!here.hasSchema(id)) {
            change("Add the schema " + id + " to " + aside.getSubject() + ".", aside);
        }
    }

    private void move(String subject, StoredVersion own, boolean deleted) {
        var move = MoveVersion.newBuilder().setNumber(own.getNumber()).setId(own.getId());
        String what = own.getNumber() + " of " + subject + " to " + RegistryState.lost(subject, own.getId());
        String why = ", since the source has " + (deleted ? "deleted it." : "another.");
        change("Move version " + what + why, in(subject).setMove(move.setDeleted(deleted)));
    }

    private void followDeletions(String subject) {
        boolean namesOwn = policy == Policy.LINK_ADOPTS || policy == Policy.LINK_ADDS_AFTER_ADOPTING;
        for (var own : here.versions(subject, true).toList()) {
            if (there.version(subject, own.getNumber(), true).isPresent()
                    || (!isCopy(own) && (!namesOwn || own.getDeleted()))
                    || subject.equals(RegistryState.lost(subject, own.getId()))) {
                continue;
            }
            if (mirrors
                    && isCopy(own)
                    && source.unread().stream().map(Finding::subject).noneMatch(subject::equals)) {
                move(subject, own, true);
            } else {
                keep(subject, "version " + own.getNumber() + " of " + subject + " exists here, but not");
            }
        }
    }

    private void followLevel(String subject) {
        String unset = subject.isEmpty() ? RegistryState.DEFAULT_LEVEL : "not set";
        String level = there.settings(subject).getConfigOrDefault(RegistryState.LEVEL, unset);
        StoredSubject own = here.settings(subject);
        String ownLevel = own.getConfigOrDefault(RegistryState.LEVEL, unset);
        String what = "the compatibility level of " + (subject.isEmpty() ? "the registry" : subject);
        SetConfig.Builder config = SetConfig.newBuilder();
        boolean isCopy = subject.isEmpty()
                ? there.settings(subject).containsConfig(RegistryState.LEVEL)
                : (policy == Policy.LINK_ADOPTS && there.hasVersions(subject, true))
                        || own.getOrigin().equals(source.origin());
        if (level.equals(unset) && (ownLevel.equals(unset) || (!isCopy && !there.hasVersions(subject, true)))) {
            return;
        } else if ((!mirrors || (level.equals(unset) && !isCopy)) && !level.equals(ownLevel)) {
            keep(subject, what + " is " + ownLevel + " here, but " + level);
        } else if (mirrors && level.equals(unset)) {
            change("Remove " + what + ".", in(subject).setConfig(config.addRemoved(RegistryState.LEVEL)));
        } else if (mirrors && (!level.equals(ownLevel) || own.getOrigin().isEmpty())) {
            config.putValues(RegistryState.LEVEL, level).setOrigin(source.origin());
            change("Set " + what + " to " + level + ".", in(subject).setConfig(config));
        }
    }

    /** What is set here stays. */
    private void addSettings(Subject subject) {
        String name = subject.here();
        Map<String, String> own = settings(here, name);
        SetConfig.Builder config = SetConfig.newBuilder();
        settings(there, subject.there()).forEach((key, value) -> {
            String what = name.isEmpty() ? "the global setting " + key : "the setting " + key + " of " + name;
            if (!own.getOrDefault(key, value).equals(value)) {
                keep(name, what + " is " + own.get(key) + " here, but " + value);
            } else if (!own.containsKey(key) && key.equals("mode") && value.equals(RegistryState.IMPORT)) {
                keep(name, what + " is IMPORT only");
            } else if (!own.containsKey(key)) {
                config.putValues(key, value);
                if (name.isEmpty()) {
                    findings.add(Finding.note(
                            "schema-setting-changes", "", "As in the source, " + what + " becomes " + value + ".", ""));
                }
            }
        });
        String mode = config.getValuesOrDefault("mode", "");
        String whose = " of " + (name.isEmpty() ? "the registry." : name + ".");
        change("Add the settings" + whose, in(name).setConfig(config.removeValues("mode")));
        if (!mode.isEmpty()) {
            change("Set the mode" + whose, in(name).setMode(SetMode.newBuilder().setMode(mode)));
        }
    }

    /** Other registries do not tell a global default from a value that was set. */
    private Map<String, String> settings(RegistryState state, String subject) {
        Map<String, String> values = new TreeMap<>(state.settings(subject).getConfigMap());
        values.put("mode", state.settings(subject).getMode());
        values.remove("mode", "");
        if (subject.isEmpty() && policy == Policy.IMPORT) {
            DEFAULTS.forEach(values::remove);
        }
        return values;
    }

    private void keep(String subject, String difference) {
        String code = isIntact ? "schema-held-back" : "schema-source-lost";
        String remedy = isIntact ? "" : "The source's registry seems to have lost schemas. Restore it.";
        findings.add(Finding.note(code, subject, "Unchanged: " + difference + " in the source.", remedy));
    }

    private RegistryCommand.Builder addition(String subject, StoredVersion version) {
        StoredSchema.Builder schema = there.requireSchema(version.getId()).toBuilder();
        AddVersion.Builder add = AddVersion.newBuilder().setVersion(version).setAsSaved(policy == Policy.RESTORE);
        return in(subject)
                .setAdd(add.setSchema(source.withoutGuid().contains(version.getId()) ? schema.clearGuid() : schema));
    }

    /** The rules of the registry decide. A command that changes no row is left out. */
    private void change(String text, RegistryCommand.Builder command) {
        RegistryMachine machine = new RegistryMachine(here, maxBytes);
        try {
            machine.require(command.build());
        } catch (RegistryError e) {
            StoredVersion version = command.getAdd().getVersion();
            String subject = command.getSubject();
            Finding other = Finding.error("schema-conflict", subject, String.valueOf(e.getMessage()), "");
            findings.add(command.hasAdd() ? policy.rejection(subject, version.getNumber(), version.getId(), e) : other);
        }
        if (!machine.rows().isEmpty()) {
            changes.add(new Change(text, command.build(), machine.rows()));
            here = machine.state();
        }
    }

    /** A command for a subject, whatever its mode is. */
    public static RegistryCommand.Builder in(String subject) {
        return RegistryCommand.newBuilder().setSubject(subject).setImporting(true);
    }
}
