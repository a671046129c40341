package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.jofka.node.registry.catalog.RegistryChanges;
import io.jofka.node.registry.catalog.RegistryReads;
import io.jofka.node.registry.machine.RegistryError;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.registry.proto.SetConfig;
import io.jofka.node.registry.proto.SetMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations below {@code /config} and {@code /mode}. */
record SettingRoutes(RegistryReads reads, RegistryChanges changes) {
    private static final List<String> LEVELS = List.of(
            "NONE", "BACKWARD", "FORWARD", "FULL", "BACKWARD_TRANSITIVE", "FORWARD_TRANSITIVE", "FULL_TRANSITIVE");
    private static final List<String> MODES = List.of("READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT");
    private static final List<String> ATTACHMENTS =
            List.of("defaultMetadata", "overrideMetadata", "defaultRuleSet", "overrideRuleSet");
    /** Settings of other registries that have one value here. */
    private static final Map<String, String> FIXED =
            Map.of("alias", "", "validateFields", "false", "validateNewSchemas", "true");

    private static final String NORMALIZE = "normalize";
    static final List<String> NAMES = Stream.concat(
                    Stream.of(RegistryState.LEVEL, RegistryState.POLICY, RegistryState.GROUP, NORMALIZE),
                    ATTACHMENTS.stream())
            .toList();
    private static final String RESPONSE_LEVEL_KEY = "compatibilityLevel";

    void addTo(RegistryService service) {
        List.of("Registry", "Subject").forEach(scope -> {
            service.add("get" + scope + "Config", this::config);
            service.add("update" + scope + "Config", this::updateConfig);
            service.add("reset" + scope + "Config", this::resetConfig);
            service.add("get" + scope + "Mode", this::mode);
            service.add("update" + scope + "Mode", this::updateMode);
            service.add("reset" + scope + "Mode", this::resetMode);
        });
    }

    private static boolean inherits(RegistryCall call) {
        return call.subject().equals(RegistryState.GLOBAL) || call.flag("defaultToGlobal");
    }

    private Map<String, Object> config(RegistryCall call) {
        String subject = call.subject();
        return reads.readAfterCatchUp(state -> {
            Map<String, String> config = inherits(call)
                    ? state.config(subject)
                    : state.settings(subject).getConfigMap();
            if (config.isEmpty()) {
                throw new RegistryError(
                        40408, "Subject '" + subject + "' does not have subject-level compatibility configured");
            }
            return view(config, RESPONSE_LEVEL_KEY);
        });
    }

    private Map<String, Object> updateConfig(RegistryCall call) {
        JsonNode body = call.body();
        FIXED.forEach((name, value) -> {
            if (body.hasNonNull(name) && !body.path(name).asText().equals(value)) {
                throw RegistryError.notPermitted("Changing '" + name + "' is not supported.");
            }
        });
        Map<String, String> values = values(body);
        List<String> removed = NAMES.stream()
                .filter(name -> body.path(name).isNull() && !values.containsKey(name))
                .toList();
        if (values.isEmpty()
                && removed.isEmpty()
                && !body.has("validateRules")
                && FIXED.keySet().stream().noneMatch(body::has)) {
            throw new RegistryError(
                    42203, "Invalid compatibility level. The body has neither 'compatibility' nor another setting.");
        }
        SetConfig config = SetConfig.newBuilder()
                .putAllValues(values)
                .addAllRemoved(removed)
                .build();
        changes.change(
                "alterSchemaConfig",
                details(config),
                command(call).setConfig(config).build());
        return view(values, RegistryState.LEVEL);
    }

    /** The valid settings in a body, as they are stored. */
    static Map<String, String> values(JsonNode body) {
        Map<String, String> values = new TreeMap<>();
        RegistryBodies.text(body, RegistryState.LEVEL)
                .or(() -> RegistryBodies.text(body, RESPONSE_LEVEL_KEY))
                .ifPresent(level -> values.put(RegistryState.LEVEL, level(level)));
        RegistryBodies.text(body, RegistryState.POLICY)
                .ifPresent(policy -> values.put(
                        RegistryState.POLICY,
                        choice(policy, List.of("STRICT", "LENIENT"), 42203, "compatibility policy")));
        RegistryBodies.text(body, RegistryState.GROUP).ifPresent(group -> {
            if (!group.isEmpty() && !RegistryCall.isName(group)) {
                throw RegistryBodies.invalidMember(
                        RegistryState.GROUP, "a name of at most " + RegistryCall.MAX_NAME + " characters");
            }
            values.put(RegistryState.GROUP, group);
        });
        RegistryBodies.flag(body, NORMALIZE).ifPresent(flag -> values.put(NORMALIZE, flag.toString()));
        ATTACHMENTS.forEach(name -> RegistryBodies.attachment(body, name).ifPresent(text -> values.put(name, text)));
        return values;
    }

    /** For the audit log. Metadata may hold secrets. */
    static String details(SetConfig config) {
        String details = new TreeMap<>(config.getValuesMap())
                .entrySet().stream()
                        .map(entry -> ATTACHMENTS.contains(entry.getKey()) ? entry.getKey() : entry.toString())
                        .collect(Collectors.joining(" "));
        return config.getRemovedCount() == 0
                ? details
                : (details + " removed=" + String.join(",", config.getRemovedList())).strip();
    }

    private Map<String, Object> resetConfig(RegistryCall call) {
        RegistryReply reply = changes.change(
                "resetSchemaConfig",
                "",
                command(call).setConfig(SetConfig.newBuilder().setReset(true)).build());
        Map<String, String> previous = new TreeMap<>(reply.getPrevious().getConfigMap());
        previous.computeIfAbsent(RegistryState.LEVEL, reads.state().config(call.subject())::get);
        return view(previous, RESPONSE_LEVEL_KEY);
    }

    private static Map<String, Object> view(Map<String, String> config, String levelName) {
        Map<String, Object> view = new TreeMap<>();
        config.forEach((name, value) -> {
            boolean json = name.equals(NORMALIZE) || ATTACHMENTS.contains(name);
            view.put(
                    name.equals(RegistryState.LEVEL) ? levelName : name,
                    json ? new RawValue(value.isEmpty() ? "{}" : value) : value);
        });
        return view;
    }

    private Map<String, String> mode(RegistryCall call) {
        String subject = call.subject();
        return reads.readAfterCatchUp(state -> {
            String mode = inherits(call)
                    ? state.mode(subject)
                    : state.settings(subject).getMode();
            if (mode.isEmpty()) {
                throw new RegistryError(40409, "Subject '" + subject + "' does not have subject-level mode configured");
            }
            return Map.of("mode", mode);
        });
    }

    private Map<String, String> updateMode(RegistryCall call) {
        String mode = validMode(RegistryBodies.text(call.body(), "mode").orElse(""));
        if (mode.equals(RegistryState.IMPORT)) {
            SchemaRights.requireImport();
        }
        changes.change(
                "alterSchemaMode",
                "mode=" + mode,
                command(call)
                        .setMode(SetMode.newBuilder().setMode(mode).setForce(call.flag("force")))
                        .build());
        return Map.of("mode", mode);
    }

    private Map<String, String> resetMode(RegistryCall call) {
        if (call.flag("recursive") && call.subject().equals(RegistryState.GLOBAL)) {
            throw RegistryError.notPermitted(
                    "'recursive' is not supported. Reset the mode of each subject in /subjects?configured=true.");
        }
        String previous = changes.change(
                        "resetSchemaMode",
                        "",
                        command(call).setMode(SetMode.getDefaultInstance()).build())
                .getPrevious()
                .getMode();
        return Map.of("mode", previous.isEmpty() ? RegistryState.DEFAULT_MODE : previous);
    }

    private static RegistryCommand.Builder command(RegistryCall call) {
        return RegistryCommand.newBuilder().setSubject(call.subject()).setImporting(call.isImport());
    }

    static String validMode(String given) {
        return choice(given, MODES, 42204, "mode");
    }

    private static String level(String given) {
        return choice(given, LEVELS, 42203, "compatibility level");
    }

    private static String choice(String given, List<String> valid, int code, String what) {
        return valid.stream()
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new RegistryError(
                        code,
                        "Invalid " + what + ". Valid values are "
                                + (String.join(", ", valid.subList(0, valid.size() - 1)) + ", and " + valid.getLast())
                                        .toLowerCase(Locale.ROOT)));
    }
}
