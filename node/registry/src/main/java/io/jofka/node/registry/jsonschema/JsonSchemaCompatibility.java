package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Proves that a reader's schema accepts all that a writer's does: every {@link Shape} of the writer must imply every keyword
 * of the reader. What cannot be proved is a reason against it.
 */
final class JsonSchemaCompatibility {
    private static final int MAX_STEPS = 10_000_000;
    private static final int MAX_NESTING = 400;

    /** The cost of what is kept in memory. */
    private static final int STEPS_PER_ENTRY = 40;

    private record Claim(List<Subschema> writer, Subschema reader, boolean onlyProperties) {}

    private final StepBudget steps = new StepBudget(MAX_STEPS);
    private final SchemaEquivalence equivalence = new SchemaEquivalence(steps);
    private final LinkedHashSet<Claim> assumed = new LinkedHashSet<>();
    private final Map<Claim, Incompatibilities> failed = new HashMap<>();
    private final boolean readerIsNewer;
    private final boolean lenient;
    private final String readerName;
    private final String writerName;
    private int nesting;

    JsonSchemaCompatibility(boolean readerIsNewer, boolean lenient) {
        this.readerIsNewer = readerIsNewer;
        this.lenient = lenient;
        readerName = readerIsNewer ? "the new schema" : "the old schema";
        writerName = readerIsNewer ? "the old schema" : "the new schema";
    }

    List<String> reasons(SchemaGraph writer, SchemaGraph reader) {
        String cause = "$dynamicRef or $recursiveRef is used across several schemas.";
        try {
            if (!writer.isDynamic() && !reader.isDynamic()) {
                return prove(List.of(writer.root()), reader.root()).messages();
            }
        } catch (InvalidValue e) {
            cause = e.rule();
        } catch (StackOverflowError e) {
            cause = "They are nested too deeply.";
        }
        return List.of("The schemas cannot be compared. " + cause
                + " If the change is safe, register it with the compatibility level NONE.");
    }

    /** For the whole value, a property or an item. */
    private Incompatibilities prove(List<Subschema> writer, Subschema reader) {
        return prove(
                new Claim(writer, reader, false),
                () -> writer.stream().anyMatch(part -> equivalence.areEquivalent(part, reader))
                        ? new Incompatibilities()
                        : compareShapes(Shape.of(writer, steps), reader));
    }

    /**
     * A claim that recurs within its own proof is about a smaller value there, so it holds by induction. If it fails, all
     * that was proved meanwhile is forgotten.
     */
    private Incompatibilities prove(Claim claim, Supplier<Incompatibilities> proof) {
        steps.spend(1L + claim.writer.size());
        if (claim.reader.isTrue() || assumed.contains(claim) || failed.containsKey(claim)) {
            return failed.getOrDefault(claim, new Incompatibilities());
        }
        steps.spend(STEPS_PER_ENTRY);
        int before = assumed.size();
        assumed.add(claim);
        Incompatibilities reasons = proof.get();
        if (!reasons.isEmpty()) {
            while (assumed.size() > before) {
                assumed.removeLast();
            }
            steps.spend(10L * reasons.size());
            failed.put(claim, reasons);
        }
        return reasons;
    }

    private Incompatibilities compareShapes(List<Shape> shapes, Subschema reader) {
        if (++nesting > MAX_NESTING) {
            throw new InvalidValue("They are nested too deeply.");
        }
        Incompatibilities reasons = new Incompatibilities();
        for (Shape shape : shapes) {
            Incompatibilities found = !reasons.isFull() ? new Comparison(shape, reader).run() : new Incompatibilities();
            if (!found.isEmpty() && !shape.isEmpty(steps)) {
                reasons.addAll(found);
            }
        }
        nesting--;
        return reasons;
    }

    /** One shape of the writer against one subschema of the reader. */
    private final class Comparison {
        private final Shape shape;
        private final Subschema reader;
        private final Incompatibilities reasons = new Incompatibilities();

        Comparison(Shape shape, Subschema reader) {
            this.shape = shape;
            this.reader = reader;
        }

        Incompatibilities run() {
            steps.spend(1L + shape.parts().size());
            JsonNode value = shape.value();
            if (reader.isFalse()) {
                reportNarrowing("allows no value here");
            } else if (!shape.kind().isIn(reader.get("type"))) {
                report(
                        "",
                        "has the type " + reader.get("type") + ", but " + writerName + " allows other types",
                        "Keep the type, or add a property with another name.",
                        "Keep the type, or add a property with another name.");
            } else if (value != null) {
                if (!reader.accepts(value, steps)) {
                    String text = JsonTree.canonical(value);
                    steps.spend(text.length());
                    report(
                            "",
                            "rejects the value " + JsonTree.abbreviate(text) + ", which " + writerName + " allows",
                            "Keep allowing it.",
                            "Do not add it.");
                }
            } else if (!reader.isTrue()
                    && shape.parts().stream().noneMatch(part -> equivalence.areEquivalent(part, reader))) {
                assertions();
                combinations();
                if (shape.kind() == Shape.Kind.ARRAY) {
                    items();
                } else if (shape.kind() == Shape.Kind.OBJECT) {
                    properties();
                    dependencies();
                }
            }
            return reasons;
        }

        private void assertions() {
            require("enum", _ -> false);
            require("const", _ -> false);
            for (String keyword : shape.kind().boundKeywords()) {
                require(keyword, _ -> {
                    Bound wanted = Bound.of(keyword, reader.node);
                    Bound given = wanted == null ? null : shape.bound(wanted.lower());
                    return wanted == null || (given != null && given.implies(wanted));
                });
            }
            if (shape.kind() == Shape.Kind.STRING) {
                require("pattern", rule -> shape.rules("pattern").anyMatch(rule::equals));
            } else if (shape.kind().isNumeric()) {
                require(
                        "multipleOf",
                        rule -> shape.rules("multipleOf").anyMatch(unit -> Assertions.isMultiple(unit, rule, steps))
                                || (shape.kind() == Shape.Kind.INTEGER
                                        && Assertions.isMultiple(LongNode.valueOf(1), rule, steps)));
            }
        }

        private void combinations() {
            for (Subschema conjunct : reader.conjuncts()) {
                reasons.addAll(compareShapes(List.of(shape), conjunct));
            }
            union("anyOf");
            union("oneOf");
            require("not", _ -> contradicts(reader.child("not")) || excludes(reader.child("not")));
            if (reader.has("if")) {
                Subschema condition = reader.child("if");
                List<Subschema> met = new ArrayList<>(List.of(condition));
                List<Subschema> unmet = new ArrayList<>();
                shape.with("if")
                        .filter(part -> equivalence.areEquivalent(part.child("if"), condition))
                        .forEach(part -> {
                            met.add(part.child("then"));
                            unmet.add(part.child("else"));
                        });
                reasons.addAll(compareShapes(shape.and(met, steps), reader.child("then")));
                if (reader.has("else")
                        && !compareShapes(List.of(shape), condition).isEmpty()) {
                    reasons.addAll(compareShapes(shape.and(unmet, steps), reader.child("else")));
                }
            }
        }

        private void union(String keyword) {
            if (!reader.has(keyword)) {
                return;
            }
            List<Subschema> alternatives = reader.children(keyword);
            steps.spend(alternatives.size());
            if (shape.with(keyword).anyMatch(part -> equivalence.areEquivalent(part.children(keyword), alternatives))) {
                return;
            }
            List<Subschema> possible =
                    alternatives.stream().filter(other -> !contradicts(other)).toList();
            Incompatibilities closest = null;
            for (Subschema alternative : possible) {
                Incompatibilities found = compareShapes(List.of(shape), alternative);
                if (found.isEmpty()) {
                    List<Subschema> others = new ArrayList<>(possible);
                    others.remove(alternative);
                    steps.spend(others.size());
                    if (keyword.equals("anyOf")
                            || others.stream().allMatch(other -> excludes(other) || needsUndeclared(other))) {
                        return;
                    }
                    found.add(
                            reader,
                            "",
                            readerName + " has a oneOf in which a value of " + writerName
                                    + " may match several alternatives. Use anyOf, or give each alternative a required property with its own const.");
                }
                closest = closest == null || found.size() < closest.size() ? found : closest;
            }
            if (closest == null) {
                // The alternative may still be there, with a change that contradicts it.
                closest = alternatives.stream()
                        .filter(other -> !shape.and(List.of(other), steps).isEmpty())
                        .map(other -> compareShapes(List.of(shape), other))
                        .min(Comparator.comparingInt(Incompatibilities::size))
                        .orElse(new Incompatibilities());
                report(
                        "",
                        "has no alternative in " + keyword + " for some values of type " + shape.kind().type + " that "
                                + writerName + " allows",
                        "Keep all alternatives.",
                        "Do not add alternatives.");
            }
            reasons.addAll(closest);
        }

        private boolean contradicts(Subschema schema) {
            return shape.and(List.of(schema), steps).stream().allMatch(both -> both.isEmpty(steps));
        }

        /** Whether the writer's {@code not}, or its choice in a {@code oneOf}, rules out all values of a schema. */
        private boolean excludes(Subschema schema) {
            List<Subschema> excluded = new ArrayList<>(
                    shape.with("not").map(part -> part.child("not")).toList());
            shape.with("oneOf")
                    .map(part -> part.children("oneOf"))
                    .filter(all -> all.stream().anyMatch(shape.parts()::contains))
                    .forEach(all -> all.stream()
                            .filter(other -> !shape.parts().contains(other))
                            .forEach(excluded::add));
            return excluded.stream().anyMatch(other -> equivalence.areEquivalent(other, schema))
                    || excluded.stream()
                            .anyMatch(other -> compareShapes(Shape.of(List.of(schema), steps), other)
                                    .isEmpty());
        }

        /** LENIENT assumes that writers use only the properties that they declare. */
        private boolean needsUndeclared(Subschema schema) {
            if (!lenient || shape.kind() != Shape.Kind.OBJECT) {
                return false;
            }
            Set<String> known = shape.declared(steps);
            known.addAll(shape.required(steps));
            return shape.and(List.of(schema), steps).stream()
                    .noneMatch(both -> known.containsAll(both.required(steps)));
        }

        private void items() {
            int tuple = Math.max(shape.tupleSize(), reader.tuple().size());
            for (int i = 0; i <= tuple && shape.mayHaveItem(i); i++) {
                reasons.addAll(i < tuple ? String.valueOf(i) : "*", prove(shape.item(i, steps), reader.item(i, true)));
            }
            require(
                    "uniqueItems",
                    rule -> !rule.booleanValue() || shape.rules("uniqueItems").anyMatch(rule::equals));
            Subschema wanted = reader.child("contains");
            require(
                    "contains",
                    _ -> shape.with("contains")
                            .anyMatch(part -> part.get("minContains").asInt(1)
                                            >= reader.get("minContains").asInt(1)
                                    && prove(List.of(part.child("contains")), wanted)
                                            .isEmpty()));
            require(
                    "maxContains",
                    rule -> !reader.has("contains")
                            || shape.with("contains")
                                    .anyMatch(part -> part.get("maxContains").asInt(Integer.MAX_VALUE) <= rule.asInt()
                                            && equivalence.areEquivalent(part.child("contains"), wanted)));
        }

        /** Compares two definitions once, however many references lead to them. */
        private void properties() {
            Shape own = shape.withoutWrappers();
            if (!reader.isWrapper()) {
                reasons.addAll(prove(new Claim(List.copyOf(own.parts()), reader, true), () -> {
                    Comparison members = new Comparison(own, reader);
                    members.namedProperties();
                    members.otherProperties();
                    return members.reasons;
                }));
            }
        }

        private void namedProperties() {
            Set<String> required = shape.required(steps);
            for (JsonNode name : reader.get("required")) {
                if (!required.contains(name.asText())) {
                    report(
                            Incompatibilities.pointerSegment(name.asText()),
                            "requires this property, but " + writerName + " does not",
                            "Make it optional.",
                            "Keep it required.");
                }
            }
            Set<String> declared = shape.declared(steps);
            Set<String> names = new LinkedHashSet<>(declared);
            reader.get("properties").fieldNames().forEachRemaining(names::add);
            for (String name : names) {
                List<Subschema> written = shape.property(name, steps);
                boolean optional = !required.contains(name);
                String policy = optional ? ", or set compatibilityPolicy to LENIENT." : ".";
                for (Subschema read : reader.property(name, true, steps)) {
                    boolean onlyRead = written.isEmpty() && !declared.contains(name);
                    boolean onlyWritten =
                            read.isFalse() && !reader.get("properties").has(name);
                    if (lenient && optional && (onlyRead || onlyWritten)) {
                        continue;
                    }
                    Incompatibilities found = prove(written, read);
                    if (onlyRead && !found.isEmpty()) {
                        report(
                                Incompatibilities.pointerSegment(name),
                                "declares this property, but " + writerName
                                        + " allows any value for it (additionalProperties is not false)",
                                "Leave it undeclared" + policy,
                                "Keep the property" + policy);
                    } else if (onlyWritten && !found.isEmpty()) {
                        report(
                                Incompatibilities.pointerSegment(name),
                                "does not allow this property (additionalProperties), but " + writerName
                                        + " declares it",
                                "Keep the property" + policy,
                                "Do not add it" + policy);
                    } else {
                        reasons.addAll(name, found);
                    }
                }
            }
        }

        /** The properties that neither schema names. */
        private void otherProperties() {
            JsonNode patterns = reader.get("patternProperties");
            for (var entry : patterns.properties()) {
                List<Subschema> written = shape.with("patternProperties")
                        .filter(part -> part.get("patternProperties").has(entry.getKey()))
                        .map(part -> part.at(part.get("patternProperties").get(entry.getKey())))
                        .toList();
                if (written.isEmpty()) {
                    checkUnnamedProperties("patternProperties", reader.at(entry.getValue()), MissingNode.getInstance());
                } else {
                    reasons.addAll("*", prove(written, reader.at(entry.getValue())));
                }
            }
            checkUnnamedProperties(
                    reader.has("additionalProperties") ? "additionalProperties" : "unevaluatedProperties",
                    reader.otherProperties(true, steps),
                    patterns);
            require("propertyNames", _ -> {
                List<Subschema> written = shape.with("propertyNames")
                        .map(part -> part.child("propertyNames"))
                        .toList();
                return compareShapes(
                                new Shape(Shape.Kind.STRING, Set.of(), null).and(written, steps),
                                reader.child("propertyNames"))
                        .isEmpty();
            });
        }

        /** It is enough that one part of the writer confines all unnamed properties, apart from the exempt patterns. */
        private void checkUnnamedProperties(String keyword, Subschema read, JsonNode exempt) {
            Incompatibilities found = new Incompatibilities();
            for (Subschema part : shape.parts()) {
                Subschema rest = part.otherProperties(false, steps);
                if (!rest.isTrue()) {
                    found = new Incompatibilities();
                    found.addAll("*", prove(List.of(rest), read));
                    for (var entry : part.get("patternProperties").properties()) {
                        if (!exempt.has(entry.getKey())) {
                            found.addAll("*", prove(List.of(part.at(entry.getValue())), read));
                        }
                    }
                    if (found.isEmpty()) {
                        return;
                    }
                }
            }
            reasons.addAll(found);
            if (found.isEmpty()) {
                require(keyword, _ -> prove(List.of(), read).isEmpty());
            }
        }

        private void dependencies() {
            for (String keyword : Subschema.DEPENDENCIES) {
                require(
                        keyword,
                        rule -> rule.propertyStream()
                                .allMatch(entry -> satisfiesDependency(entry.getKey(), entry.getValue())));
            }
        }

        /** Whether values with a property also have the listed ones, or match the subschema. */
        private boolean satisfiesDependency(String name, JsonNode wanted) {
            Set<String> present = shape.required(steps);
            List<Subschema> matched = new ArrayList<>();
            for (String keyword : Subschema.DEPENDENCIES) {
                shape.with(keyword).forEach(part -> {
                    JsonNode given = part.get(keyword).path(name);
                    steps.spend(given.size());
                    if (given.isArray()) {
                        given.forEach(other -> present.add(other.asText()));
                    } else {
                        matched.add(part.at(given));
                    }
                });
            }
            return shape.property(name, steps).stream().anyMatch(Subschema::isFalse)
                    || (wanted.isArray()
                            ? wanted.valueStream().allMatch(other -> present.contains(other.asText()))
                            : compareShapes(shape.and(matched, steps), reader.at(wanted))
                                    .isEmpty());
        }

        private void require(String keyword, Predicate<JsonNode> implied) {
            JsonNode rule = reader.get(keyword);
            if (reader.has(keyword) && !implied.test(rule)) {
                reportNarrowing(
                        "has " + keyword + (rule.isValueNode() ? " " + JsonTree.abbreviate(rule.asText()) : ""));
            }
        }

        private void reportNarrowing(String constraint) {
            report(
                    "",
                    constraint + ", which values of " + writerName + " may violate",
                    "Remove or relax the constraint.",
                    "Keep the constraint.");
        }

        /** The remedy is always a change to the new schema, which is either the reader or the writer. */
        private void report(String at, String finding, String forReader, String forWriter) {
            steps.spend(STEPS_PER_ENTRY + at.length() / 4);
            reasons.add(reader, at, readerName + " " + finding + ". " + (readerIsNewer ? forReader : forWriter));
        }
    }
}
