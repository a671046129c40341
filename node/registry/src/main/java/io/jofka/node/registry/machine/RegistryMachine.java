package io.jofka.node.registry.machine;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import io.jofka.node.registry.proto.StoredSubject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides a batch of commands, each on the result of those before it. The replies hold only if {@link #rows} are committed
 * on the revision that the batch began with. {@link RegistryState} has the terms.
 *
 * <p>Invariants, which {@link RowDraft} checks at each change:
 * <ol>
 *   <li>An id keeps its schema, and a version keeps its id, until they are removed.
 *   <li>The schema of every version exists.
 *   <li>A version is removed only when no schema references it.
 * </ol>
 *
 * <p>Compatibility is checked before a command gets here, so the command names its <em>basis</em>, the versions and settings that it
 * was checked against:
 * <ol>
 *   <li>Two nodes each find a new schema compatible with version 3 of a subject.
 *   <li>The first command becomes version 4.
 *   <li>The second was never compared with version 4. Its basis differs, so it is answered as stale, and its node checks it again.
 * </ol>
 */
public final class RegistryMachine {
    /** One more command can add 2 MiB, which stays below {@link FeatureTable#MAX_SCHEMAS_CHANGE_BYTES}. */
    static final long BATCH_BYTES = 1L << 20;

    private final long maxBytes;
    private final Map<String, Optional<ByteString>> rows = new HashMap<>();
    private RegistryState state;
    private long bytes;

    /** @param maxBytes size up to which the table may grow */
    public RegistryMachine(RegistryState state, long maxBytes) {
        this.state = state;
        this.maxBytes = maxBytes;
    }

    public Map<String, Optional<ByteString>> rows() {
        return rows;
    }

    /** After the commands so far. */
    public RegistryState state() {
        return state;
    }

    /** Decides a command of an import, and throws unless it is carried out. */
    public void require(RegistryCommand command) {
        RegistryReply reply = decide(command);
        if (reply.getStatus() == RegistryReply.Status.STALE) {
            throw RegistryError.notPermitted(
                    "What version " + command.getAdd().getVersion().getNumber() + " of subject '" + command.getSubject()
                            + "' references is another schema here.");
        } else if (reply.getStatus() != RegistryReply.Status.DONE) {
            throw new RegistryError(reply.getErrorCode(), reply.getMessage());
        }
    }

    public boolean isFull() {
        return bytes >= BATCH_BYTES;
    }

    public RegistryReply decide(RegistryCommand command) {
        RowDraft draft = new RowDraft(state);
        try {
            RegistryReply reply = decide(draft, command);
            long size = draft.state().table().bytes();
            if (size > maxBytes && size > state.table().bytes() && !isExemptFromSizeLimit(command)) {
                throw RegistryError.overLimit("The registry has reached its limit of " + maxBytes
                        + " bytes. Delete subjects permanently, or raise jofka.registry.max-bytes.");
            }
            state = draft.state();
            rows.putAll(draft.rows());
            bytes += draft.bytes();
            return reply;
        } catch (RegistryError error) {
            return rejected(error);
        }
    }

    private static RegistryReply decide(RowDraft draft, RegistryCommand command) {
        String subject = command.getSubject();
        String mode =
                command.getImporting() ? RegistryState.IMPORT : draft.state().mode(subject);
        if (command.hasDelete() || command.hasConfig()) {
            requireWritable(subject, mode);
        }
        return switch (command.getChangeCase()) {
            case ADD -> new VersionAddition(draft, subject, command.getAdd()).decide(mode);
            case DELETE ->
                new VersionDeletion(
                                draft,
                                subject,
                                command.getDelete().getPermanent(),
                                command.getDelete().getWithdraws())
                        .decide(command.getDelete().getVersion());
            case MOVE -> new VersionDeletion(draft, subject, true, false).move(command.getMove());
            case CONFIG -> configure(draft, subject, command.getConfig());
            case MODE -> setMode(draft, subject, command.getMode());
            case MAX_ID -> new IdReservation(draft, command.getMaxId(), command.getRetiredMap()).decide(mode);
            case CHANGE_NOT_SET -> throw RegistryError.unavailable("The active controller is too old for this change.");
        };
    }

    private boolean isExemptFromSizeLimit(RegistryCommand command) {
        String subject = command.getSubject();
        return command.hasDelete()
                || (command.hasMode() && (subject.equals(RegistryState.GLOBAL) || state.versionCount(subject) > 0));
    }

    private static RegistryReply configure(RowDraft draft, String subject, SetConfig change) {
        StoredSubject before = draft.state().settings(subject);
        StoredSubject.Builder after = before.toBuilder().putAllConfig(change.getValuesMap());
        change.getRemovedList().forEach(after::removeConfig);
        if (change.getReset()) {
            requireOwnSetting(subject, before.getConfigCount() > 0);
            after.clearConfig();
        }
        if (change.containsValues(RegistryState.LEVEL) || !after.containsConfig(RegistryState.LEVEL)) {
            after.setOrigin(change.getOrigin());
        }
        draft.putSettings(subject, after.build());
        return RegistryReply.newBuilder().setPrevious(before).build();
    }

    private static RegistryReply setMode(RowDraft draft, String subject, SetMode change) {
        RegistryState state = draft.state();
        StoredSubject before = state.settings(subject);
        if (change.getMode().isEmpty()) {
            requireOwnSetting(subject, !before.getMode().isEmpty());
        } else if (change.getMode().equals(RegistryState.IMPORT)
                && !change.getForce()
                && !state.mode(subject).equals(RegistryState.IMPORT)) {
            Stream<String> scope = subject.equals(RegistryState.GLOBAL) ? state.subjects("") : Stream.of(subject);
            if (scope.anyMatch(each -> state.hasVersions(each, false))) {
                throw RegistryError.notPermitted(
                        "Cannot import since found existing subjects. Add force=true to import beside them.");
            }
        }
        draft.putSettings(subject, before.toBuilder().setMode(change.getMode()).build());
        return RegistryReply.newBuilder().setPrevious(before).build();
    }

    private static void requireOwnSetting(String subject, boolean present) {
        if (!present && !subject.equals(RegistryState.GLOBAL)) {
            throw RegistryError.noSubject(subject);
        }
    }

    private static void requireWritable(String subject, String mode) {
        if (mode.startsWith("READONLY")) {
            throw RegistryError.notPermitted(scope(subject) + " is in read-only mode");
        }
    }

    /** Requires the mode for a version without a given id. */
    public static void requireReadWrite(String subject, String mode) {
        requireWritable(subject, mode);
        if (mode.equals(RegistryState.IMPORT)) {
            throw RegistryError.notPermitted(
                    scope(subject) + " is not in read-write mode: an import needs a positive id");
        }
    }

    public static void requireImport(String subject, String mode) {
        requireWritable(subject, mode);
        if (!mode.equals(RegistryState.IMPORT)) {
            throw RegistryError.notPermitted(scope(subject) + " is not in import mode");
        }
    }

    private static String scope(String subject) {
        return subject.equals(RegistryState.GLOBAL) ? "The registry" : "Subject " + subject;
    }

    public static RegistryReply rejected(RegistryError error) {
        return RegistryReply.newBuilder()
                .setStatus(RegistryReply.Status.REFUSED)
                .setErrorCode(error.code())
                .setMessage(String.valueOf(error.getMessage()))
                .build();
    }

    public static RegistryReply reply(RegistryReply.Status status) {
        return RegistryReply.newBuilder().setStatus(status).build();
    }
}
