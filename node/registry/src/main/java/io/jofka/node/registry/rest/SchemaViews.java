package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.util.RawValue;
import io.jofka.node.registry.catalog.SchemaParsing;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.StoredSchema;
import io.jofka.node.registry.proto.StoredVersion;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Schemas and versions as they appear in responses to one request. */
record SchemaViews(RegistryState state, SchemaParsing parsing, RegistryCall call) {
    Map<String, Object> version(String subject, StoredVersion version) {
        return version(subject, version, state.requireSchema(version.getId()));
    }

    Map<String, Object> version(String subject, StoredVersion version, StoredSchema schema) {
        Map<String, Object> view = subjectVersion(subject, version.getNumber());
        view.put("id", version.getId());
        view.putAll(schema(version.getId(), schema));
        if (version.getDeleted()) {
            view.put("deleted", true);
        }
        if (version.getWithdrawn()) {
            view.put("withdrawn", true);
        }
        if (version.hasParent()) {
            view.put("parentVersion", version.getParent());
        }
        return view;
    }

    static Map<String, Object> subjectVersion(String subject, int version) {
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("subject", subject);
        view.put("version", version);
        return view;
    }

    Map<String, Object> schema(int id, StoredSchema schema) {
        Map<String, Object> view = new LinkedHashMap<>();
        view.put("guid", schema.getGuid());
        view.put("schemaType", schema.getType());
        if (schema.getReferencesCount() > 0) {
            view.put(
                    "references",
                    schema.getReferencesList().stream()
                            .map(each -> new TreeMap<>(Map.of(
                                    "name",
                                    each.getName(),
                                    "subject",
                                    each.getSubject(),
                                    "version",
                                    each.getVersion())))
                            .toList());
        }
        if (!schema.getMetadata().isEmpty()) {
            view.put("metadata", new RawValue(schema.getMetadata()));
        }
        if (!schema.getRuleSet().isEmpty()) {
            view.put("ruleSet", new RawValue(schema.getRuleSet()));
        }
        view.put("schema", text(id, schema));
        return view;
    }

    String text(int id, StoredSchema schema) {
        String format = call.text("format").toLowerCase(Locale.ROOT);
        return format.isEmpty() || !state.hasSchema(id)
                ? schema.getText().toStringUtf8()
                : parsing.parseStored(state, id).text(format);
    }
}
