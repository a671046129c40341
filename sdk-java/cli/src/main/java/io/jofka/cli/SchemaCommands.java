package io.jofka.cli;

import static io.jofka.cli.Column.number;
import static io.jofka.cli.Column.text;

import io.jofka.api.model.RegisteredSchema;
import io.jofka.api.model.SchemaSpec;
import io.jofka.sdk.admin.SchemaAdmin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(name = "schema", addMethodSubcommands = false, description = "Register, inspect and delete schemas.")
final class SchemaCommands {
    private static final String SUBJECT = "SUBJECT";
    private static final String OR_GLOBAL = "Default: the global setting.";
    private static final String RESET = "Remove the setting, so that the global one or the default applies.";

    @SuppressWarnings("NullAway.Init")
    @ParentCommand
    private Main main;

    private SchemaAdmin schemas() {
        return main.admin().schemas();
    }

    @Command(description = "List subjects with their newest versions.")
    void list(
            @Parameters(paramLabel = "PREFIX", arity = "0..1", defaultValue = "") String prefix,
            @Option(names = "--deleted", description = "Include soft-deleted versions.") boolean withDeleted) {
        print(schemas().list(prefix, withDeleted));
    }

    @Command(description = "Show the settings and all versions of a subject.")
    void describe(@Parameters(paramLabel = SUBJECT) String subject) {
        List<RegisteredSchema> versions = schemas().versions(subject, true);
        String level = schemas().compatibility(subject);
        String mode = schemas().mode(subject);
        if (main.out().json()) {
            main.out().json(new TreeMap<>(Map.of("compatibility", level, "mode", mode, "versions", versions)));
        } else {
            main.out().line("compatibility  " + level + "\nmode           " + mode + "\n");
            print(versions);
        }
    }

    private void print(List<RegisteredSchema> versions) {
        main.out()
                .list(
                        versions,
                        text(SUBJECT, RegisteredSchema::subject),
                        number("VERSION", RegisteredSchema::version),
                        number("ID", RegisteredSchema::id),
                        text("TYPE", RegisteredSchema::schemaType),
                        text("STATE", one -> one.deleted() ? "deleted" : "live"),
                        text(
                                "REFERENCES",
                                one -> one.references().stream()
                                        .map(to -> to.subject() + ":" + to.version())
                                        .toList()));
    }

    @Command(description = "Print a schema.")
    void show(
            @Parameters(paramLabel = SUBJECT, arity = "0..1") @Nullable String subject,
            @Option(names = "--version", paramLabel = "N", description = "Default: the newest.") @Nullable
                    Integer version,
            @Option(names = "--id", paramLabel = "ID", description = "The schema with this id, instead of a subject's.")
                    @Nullable
                    Integer id) {
        if (subject != null && id == null) {
            RegisteredSchema found = schemas().get(subject, Objects.requireNonNullElse(version, SchemaAdmin.LATEST));
            printSchema(found, found.schema());
        } else if (subject == null && id != null && version == null) {
            SchemaSpec found = schemas().byId(id);
            printSchema(found, found.schema());
        } else {
            throw new IllegalArgumentException("name either a subject, with or without --version, or --id");
        }
    }

    private void printSchema(Record whole, String schema) {
        if (main.out().json()) {
            main.out().json(whole);
        } else {
            main.out().records((schema.stripTrailing() + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    @Command(description = "Add a version to a subject, unless it has this schema.")
    void register(@Mixin SchemaFile file) throws IOException {
        RegisteredSchema done = schemas().register(file.subject(), file.read(main), main::note);
        report(
                done,
                "The schema is version " + done.version() + " of " + file.subject() + ", with id " + done.id() + ".");
    }

    @Command(description = "Check whether a schema can be the next version of a subject; exit code 1 if not.")
    int check(@Mixin SchemaFile file) throws IOException {
        List<String> reasons = schemas().check(file.subject(), file.read(main), main::note);
        report(
                new TreeMap<>(Map.of("compatible", reasons.isEmpty(), "messages", reasons)),
                "The schema is " + (reasons.isEmpty() ? "" : "not ") + "compatible with " + file.subject() + ".");
        reasons.forEach(main.out()::printMessage);
        return (reasons.isEmpty() ? ExitCode.DONE : ExitCode.REFUSED).number();
    }

    @Command(description = "Soft-delete a subject or a version. Its records can still be read.")
    void delete(
            @Parameters(paramLabel = SUBJECT) String subject,
            @Option(names = "--version", paramLabel = "N", description = "Only this version.") @Nullable
                    Integer version,
            @Option(
                            names = "--permanent",
                            description = "Remove what is soft-deleted already. Its records can no longer be decoded.")
                    boolean permanent) {
        List<Integer> versions = version == null
                ? schemas().delete(subject, permanent)
                : List.of(schemas().delete(subject, version, permanent));
        report(
                versions,
                (permanent ? "Permanently deleted " : "Soft-deleted ")
                        + (versions.size() == 1 ? "version " : "versions ") + Column.formatValue(versions) + " of "
                        + subject
                        + ".");
    }

    @Command(
            description =
                    "Soft-delete a mistaken version, so that its defaults and aliases no longer apply to other records.")
    void withdraw(@Parameters(paramLabel = SUBJECT) String subject, @Parameters(paramLabel = "VERSION") int version) {
        schemas().withdraw(subject, version);
        report(List.of(version), "Withdrew version " + version + " of " + subject + ".");
    }

    @Command(description = "Show or set the compatibility level.")
    void compatibility(
            @Parameters(paramLabel = SUBJECT, arity = "0..1", description = OR_GLOBAL) @Nullable String subject,
            @Option(
                            names = "--set",
                            paramLabel = "LEVEL",
                            description = "BACKWARD, FORWARD or FULL, each also with _TRANSITIVE, or NONE.")
                    @Nullable
                    String level,
            @Option(names = "--reset", description = RESET) boolean resets) {
        Usage.rejectIf(resets && level != null, "--set excludes --reset");
        if (level != null) {
            schemas().setCompatibility(subject, level.toUpperCase(Locale.ROOT));
        } else if (resets) {
            schemas().resetCompatibility(subject);
        }
        reportSetting("compatibility", subject, schemas().compatibility(subject));
    }

    @Command(description = "Show or set the mode.")
    void mode(
            @Parameters(paramLabel = SUBJECT, arity = "0..1", description = OR_GLOBAL) @Nullable String subject,
            @Option(
                            names = "--set",
                            paramLabel = "MODE",
                            description = "READWRITE, READONLY, READONLY_OVERRIDE or IMPORT.")
                    @Nullable
                    String mode,
            @Option(names = "--force", description = "Set IMPORT although there are versions.") boolean force,
            @Option(names = "--reset", description = RESET) boolean resets) {
        Usage.rejectIf(resets && mode != null, "--set excludes --reset");
        Usage.rejectIf(force && !"IMPORT".equalsIgnoreCase(mode), "--force is only for --set IMPORT");
        if (mode != null) {
            schemas().setMode(subject, mode.toUpperCase(Locale.ROOT), force);
        } else if (resets) {
            schemas().resetMode(subject);
        }
        reportSetting("mode", subject, schemas().mode(subject));
    }

    private void reportSetting(String name, @Nullable String subject, String value) {
        report(
                Map.of(name, value),
                (subject == null ? "The global " + name : "The " + name + " of subject " + subject) + " is " + value
                        + ".");
    }

    private void report(Object result, String message) {
        if (main.out().json()) {
            main.out().json(result);
        }
        main.out().printMessage(message);
    }
}
