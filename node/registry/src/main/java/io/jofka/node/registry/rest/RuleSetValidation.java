package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.registry.machine.RegistryError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Refuses rules that clients could not decode, or would never run. */
final class RuleSetValidation {
    private static final List<String> KINDS = List.of("TRANSFORM", "CONDITION");
    private static final List<String> RECORD_MODES = List.of("WRITE", "READ", "WRITEREAD");
    private static final List<String> MIGRATION_MODES = List.of("UPGRADE", "DOWNGRADE", "UPDOWN");

    private RuleSetValidation() {}

    static void check(JsonNode ruleSet) {
        Set<String> names = new HashSet<>();
        for (String list : List.of("migrationRules", "domainRules", "encodingRules")) {
            RegistryBodies.member(ruleSet, list, JsonNode::isArray, "an array of rules");
            for (int i = 0; i < ruleSet.path(list).size(); i++) {
                try {
                    checkRule(
                            ruleSet.path(list).path(i),
                            list.equals("migrationRules") ? MIGRATION_MODES : RECORD_MODES,
                            names);
                } catch (RegistryError fault) {
                    throw new RegistryError(42210, "Invalid rule " + list + "[" + i + "]: " + fault.getMessage());
                }
            }
        }
    }

    private static void checkRule(JsonNode rule, List<String> modes, Set<String> names) {
        String name = RegistryBodies.text(rule, "name").orElse("");
        if (name.isEmpty() || !names.add(name)) {
            throw RegistryBodies.invalidMember("name", "set, and unique in the rule set");
        }
        requireOneOf(KINDS, rule, "kind", "TRANSFORM");
        requireOneOf(modes, rule, "mode", "WRITEREAD");
        List.of("type", "doc", "expr", "onSuccess", "onFailure").forEach(member -> RegistryBodies.text(rule, member));
        RegistryBodies.member(rule, "disabled", JsonNode::isBoolean, "true or false");
        RegistryBodies.member(rule, "tags", RegistryBodies::isStrings, "an array of strings");
        RegistryBodies.stringMap(rule, "params");
    }

    private static void requireOneOf(List<String> valid, JsonNode rule, String member, String byDefault) {
        if (!valid.contains(RegistryBodies.text(rule, member).orElse(byDefault))) {
            throw RegistryBodies.invalidMember(member, "one of " + String.join(", ", valid));
        }
    }
}
