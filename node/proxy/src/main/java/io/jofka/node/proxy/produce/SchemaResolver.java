package io.jofka.node.proxy.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.proxy.exchange.ProxyError;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.rest.CallerSchemas;
import io.jofka.node.registry.rest.CallerSchemas.SubjectSchema;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Finds or registers the schemas of one topic, with the rights of the caller. Blocks, and throws problems. Thread-safe. */
record SchemaResolver(CallerSchemas schemas, String topic, MetadataImages images) {

    /**
     * Returns a schema for each choice. Registers none until all are acceptable, so that an invalid request changes nothing.
     *
     * @param validate throws if the keys or values of the request do not fit a schema that is not registered yet
     */
    Map<RecordPart, SubjectSchema> resolve(List<SchemaChoice> choices, BiConsumer<RecordPart, ParsedSchema> validate) {
        try {
            Map<RecordPart, SubjectSchema> resolved = new EnumMap<>(RecordPart.class);
            Map<RecordPart, NewVersion> missing = new EnumMap<>(RecordPart.class);
            for (SchemaChoice choice : choices) {
                String subject = subject(choice);
                String text = choice.text();
                SchemaType type = choice.type();
                if (text == null || type == null) {
                    resolved.put(choice.part(), registered(choice, subject));
                } else {
                    schemas.find(subject, type, text)
                            .ifPresentOrElse(
                                    found -> resolved.put(choice.part(), found),
                                    () -> missing.put(choice.part(), new NewVersion(subject, type, text)));
                }
            }
            if (!missing.isEmpty()) {
                requireWritable(images.current());
                resolved.forEach((part, schema) -> validate.accept(part, schema.parsed()));
                missing.forEach((part, version) -> check(version, parsed -> validate.accept(part, parsed)));
                missing.forEach((part, version) ->
                        resolved.put(part, schemas.register(version.subject(), version.type(), version.text())));
            }
            return resolved;
        } catch (RegistryError rejection) {
            throw problem(rejection);
        }
    }

    /** A version that is registered for a copy would conflict with the next one of its source. */
    private void requireWritable(ClusterImage image) {
        image.topic(topic).flatMap(found -> LinkedTopics.copy(image, found)).ifPresent(row -> {
            throw new ProblemException(Fault.POLICY_VIOLATION, LinkedTopics.readOnly(topic, row) + ".");
        });
    }

    private record NewVersion(String subject, SchemaType type, String text) {}

    private void check(NewVersion version, Consumer<ParsedSchema> validate) {
        schemas.checkRegistration(version.subject(), version.type(), version.text());
        var _ = schemas.withParsed(version.type(), version.text(), parsed -> {
            validate.accept(parsed);
            return true;
        });
    }

    private SubjectSchema registered(SchemaChoice choice, String subject) {
        SubjectSchema found = choice.id() != JsonInput.ABSENT
                ? schemas.withId(subject, choice.id())
                : schemas.version(
                        subject, choice.version() == JsonInput.ABSENT ? CallerSchemas.LATEST : choice.version());
        if (choice.type() != null && choice.type() != found.type()) {
            throw ProxyError.INVALID_SCHEMA.of(
                    "Schema " + found.id() + " is " + found.type() + ", not " + choice.type() + ".");
        }
        return found;
    }

    private String subject(SchemaChoice choice) {
        return switch (choice.strategy()) {
            case TOPIC_NAME ->
                Objects.requireNonNullElse(
                        choice.subject(), topic + "-" + choice.part().text());
            case RECORD_NAME -> recordName(choice);
            case TOPIC_RECORD_NAME -> topic + "-" + recordName(choice);
        };
    }

    private String recordName(SchemaChoice choice) {
        String text = choice.text();
        SchemaType type = choice.type();
        List<String> names = text == null || type == null
                ? schemas.parsed(choice.id()).recordNames()
                : schemas.withParsed(type, text, ParsedSchema::recordNames);
        if (names.isEmpty()) {
            throw ProxyError.INVALID_SCHEMA.of("The strategy " + choice.strategy() + " needs a schema with a name.");
        }
        return names.getFirst();
    }

    private static ProblemException problem(RegistryError rejection) {
        String message = String.valueOf(rejection.getMessage());
        if (rejection.status() == 503) {
            return new ProblemException(Fault.NOT_CONTROLLER, message);
        }
        // incompatible, or not permitted by the mode of the subject
        boolean isValid = rejection.status() == 409 || rejection.code() == 42205;
        return isValid
                ? ProxyError.REGISTRATION_FAILED.of("The schema was not registered. " + message)
                : ProxyError.INVALID_SCHEMA.of(message);
    }
}
