package io.jofka.node.registry.jsonschema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.Specification;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AbstractKeyword;
import com.networknt.schema.keyword.DynamicRefValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.keyword.RefValidator;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compiles a schema and all that it refers to, and rejects what cannot be checked. Does not change afterwards. */
final class SchemaGraph {
    private static final int MAX_SIZE = 200_000;
    private static final Map<SpecificationVersion, Schema> META_SCHEMAS = new ConcurrentHashMap<>();

    /** These check nothing, but the library needs them to find the targets of references. */
    private static final Set<String> DECLARATIONS = Set.of("definitions", "$defs", "$anchor", "$dynamicAnchor");

    private record Link(Subschema from, String keyword, SchemaLocation location, Supplier<@Nullable Schema> target) {}

    private final IdentityHashMap<JsonNode, Subschema> subschemas = new IdentityHashMap<>();
    private final Map<String, EcmaPattern> patterns = new HashMap<>();
    private final Map<SpecificationVersion, Dialect> dialects = new EnumMap<>(SpecificationVersion.class);
    private final List<Link> links = new ArrayList<>();
    private final Set<AbsoluteIri> resources = new HashSet<>();
    private final Subschema trueSchema = new Subschema(this, BooleanNode.TRUE, null);
    private final Subschema falseSchema = new Subschema(this, BooleanNode.FALSE, null);
    private final boolean imported;
    private final Schema root;
    private boolean dynamicRefs;
    private long size;

    /** @param meta whether it only refers to a meta-schema, which is not itself checked */
    private SchemaGraph(JsonNode tree, SchemaSource source, SpecificationVersion implied, boolean meta) {
        imported = source.imported();
        ReferenceLoader documents = new ReferenceLoader(tree, source.imports());
        SpecificationVersion draft = draft(tree.path("$schema").asText(implied.getDialectId()));
        StepBudget steps = new StepBudget(Long.MAX_VALUE);
        if (!meta) {
            checkSyntax(tree, draft, SchemaLocation.DOCUMENT, steps);
        }
        root = SchemaRegistry.builder()
                .defaultDialectId(draft.getDialectId())
                .dialectRegistry((id, _) -> dialects.computeIfAbsent(draft(id), this::dialect))
                .schemaLoader(documents)
                .nodeReader(documents)
                .schemaRegistryConfig(SchemaRegistryConfig.builder()
                        .locale(Locale.ENGLISH)
                        .preloadSchema(false)
                        .losslessNarrowing(true)
                        .schemaIdValidator((_, _, _, _, _) -> true)
                        .regularExpressionFactory(this::pattern)
                        .build())
                .build()
                .getSchema(SchemaLocation.of(ReferenceLoader.BASE), tree);
        Set<Schema> checked = new HashSet<>(Set.of(root));
        // Resolving a link may add more. Its target may lie where the meta-schema has not looked.
        for (int i = 0; i < links.size(); i++) {
            Schema target = resolve(links.get(i), documents);
            for (Schema part : List.of(target.findSchemaResourceRoot(), target)) {
                if (!meta && checked.add(part)) {
                    checkSyntax(
                            part.getSchemaNode(),
                            part.getSchemaContext().getDialect().getSpecificationVersion(),
                            part.getSchemaLocation(),
                            steps);
                }
            }
        }
        Map<Subschema, Integer> heights = new HashMap<>();
        links.forEach(link -> height(link.from, 0, heights, link));
    }

    /** Pydantic writes draft 2020-12 without {@code $schema}; {@code prefixItems} identifies that draft. */
    static SchemaGraph compile(JsonNode tree, SchemaSource source) {
        if (!tree.has("$schema") && tree.findValues("prefixItems").stream().anyMatch(JsonNode::isArray)) {
            try {
                return compile(tree, source, SpecificationVersion.DRAFT_2020_12);
            } catch (InvalidSchema notOfThatDraft) {
                // it may still be valid in draft 7
            }
        }
        return compile(tree, source, SpecificationVersion.DRAFT_7);
    }

    private static SchemaGraph compile(JsonNode tree, SchemaSource source, SpecificationVersion implied) {
        try {
            return new SchemaGraph(tree, source, implied, false);
        } catch (SchemaException | IllegalArgumentException | IndexOutOfBoundsException e) {
            throw invalid(e, "Invalid JSON Schema: " + JsonTree.abbreviate(String.valueOf(e.getMessage())));
        }
    }

    /** The library wraps what its callbacks throw. */
    private static InvalidSchema invalid(@Nullable Throwable failure, String otherwise) {
        return switch (failure) {
            case null -> new InvalidSchema(otherwise);
            case InvalidSchema known -> known;
            default -> invalid(failure.getCause(), otherwise);
        };
    }

    static InvalidSchema invalid(String place, String rule) {
        return new InvalidSchema("Invalid JSON Schema at " + JsonTree.abbreviate(place) + ": " + rule);
    }

    private static String formatLocation(SchemaLocation location) {
        return location.toString().replaceFirst("^registry://schema(/-)*/?", "");
    }

    Schema validator() {
        return root;
    }

    Subschema root() {
        return subschema(root.getSchemaNode());
    }

    /** A node that is missing or has no constraints accepts everything. */
    Subschema subschema(JsonNode node) {
        return node.equals(BooleanNode.FALSE) ? falseSchema : subschemas.getOrDefault(node, trueSchema);
    }

    /** Roughly the number of its keywords, their entries and the instructions of its patterns. */
    long size() {
        return size;
    }

    /** Whether the target of a reference can depend on the evaluation path. */
    boolean isDynamic() {
        return dynamicRefs && resources.size() > 1;
    }

    EcmaPattern pattern(String source) {
        EcmaPattern pattern = patterns.get(source);
        if (pattern == null) {
            // Each Unicode property is a table of some kilobytes.
            grow(source.length() / 8 + 20L * (source.split("\\\\[pP]", -1).length - 1));
            pattern = new EcmaPattern(source);
            String problem = pattern.problem();
            if (problem != null && !imported) {
                throw new InvalidValue(problem);
            }
            grow(pattern.instructions() / 2);
            patterns.put(source, pattern);
        }
        return pattern;
    }

    private void grow(long parts) {
        size += parts;
        if (size > MAX_SIZE) {
            throw new InvalidSchema(
                    "The schema is too large: its keywords and patterns have more than " + MAX_SIZE + " parts.");
        }
    }

    private SpecificationVersion draft(String id) {
        String name = id.replaceAll("^https?:|#$", "");
        for (SpecificationVersion draft : SpecificationVersion.values()) {
            if (draft.getDialectId().replaceAll("^https?:|#$", "").equals(name)) {
                return draft;
            }
        }
        if (imported || name.equals("//json-schema.org/schema")) {
            return SpecificationVersion.DRAFT_7;
        }
        throw new InvalidSchema(
                "The $schema " + JsonTree.abbreviate(id) + " is not supported. Use draft 4, 6, 7, 2019-09 or 2020-12.");
    }

    private static void checkSyntax(
            JsonNode schema, SpecificationVersion draft, SchemaLocation location, StepBudget steps) {
        Schema meta = META_SCHEMAS.computeIfAbsent(draft, _ -> {
            JsonNode ref = JsonNodeFactory.instance.objectNode().put("$ref", draft.getDialectId());
            return new SchemaGraph(ref, SchemaSource.of(""), SpecificationVersion.DRAFT_7, true).root;
        });
        Error violation = Evaluation.violation(meta, schema, steps);
        if (violation != null) {
            InvalidValue reason = Violations.explain(violation);
            throw invalid(formatLocation(location) + reason.pointer(), reason.rule());
        }
    }

    /** The draft without its annotations and the library's extensions, and with steps counted. */
    private Dialect dialect(SpecificationVersion draft) {
        Dialect standard = Specification.getDialect(draft);
        Dialect.Builder dialect = Dialect.builder(standard.getId())
                .specificationVersion(draft)
                .idKeyword(standard.getIdKeyword())
                .unknownKeywordFactory((_, _) -> null);
        standard.getKeywords().forEach((name, keyword) -> {
            if (Subschema.isConstraint(name) || DECLARATIONS.contains(name)) {
                dialect.keyword(new AbstractKeyword(name) {
                    @Override
                    public @Nullable KeywordValidator newValidator(
                            SchemaLocation location, JsonNode rule, Schema parent, SchemaContext context)
                            throws Exception {
                        try {
                            return keyword(keyword, location, rule, parent);
                        } catch (InvalidValue e) {
                            throw new SchemaException(invalid(formatLocation(location), e.rule()));
                        } catch (RuntimeException e) {
                            // The library logs every other kind of exception.
                            throw new SchemaException(invalid(
                                    e,
                                    "Invalid JSON Schema at " + JsonTree.abbreviate(formatLocation(location))
                                            + ": The keyword has an invalid value."));
                        }
                    }
                });
            }
        });
        return dialect.build();
    }

    private @Nullable KeywordValidator keyword(Keyword keyword, SchemaLocation location, JsonNode rule, Schema parent)
            throws Exception {
        String name = keyword.getValue();
        SchemaContext context = parent.getSchemaContext();
        grow(1L
                + (name.equals("enum") || name.equals("const")
                        ? JsonTree.canonical(rule).length() / 32
                        : rule.size()));
        resources.add(location.getAbsoluteIri());
        if (DECLARATIONS.contains(name)) {
            keyword.newValidator(location, rule, parent, context);
            return null;
        }
        if (name.equals("true") || name.equals("false")) {
            return parent.getSchemaNode().isObject()
                    ? null
                    : new CountedKeyword(keyword, location, subschema(rule), (_, _, _) -> rule.booleanValue());
        }
        if (name.endsWith("Contains") && !rule.canConvertToInt()) {
            throw new InvalidValue("The number must be at most " + Integer.MAX_VALUE + ".");
        }
        Subschema owner = subschemas.computeIfAbsent(parent.getSchemaNode(), node -> new Subschema(this, node, parent));
        owner.add(name, context.getDialect());
        Assertions.Assertion own = Assertions.of(name, rule, owner, () -> context.newSchema(location, rule, parent));
        if (own != null) {
            return new CountedKeyword(keyword, location, owner, own);
        }
        // The library would cut a size such as 2^32 down to its lower bits.
        JsonNode capped = rule.isNumber() && !rule.canConvertToInt() ? IntNode.valueOf(Integer.MAX_VALUE) : rule;
        KeywordValidator library = keyword.newValidator(
                location, name.equals("$ref") ? escapeLeadingZeros(rule) : capped, parent, context);
        if (Subschema.REFERENCES.contains(name)) {
            dynamicRefs |= !name.equals("$ref");
            links.add(new Link(owner, name, location, () -> switch (library) {
                case DynamicRefValidator ref ->
                    ref.getSchemaRef(new ExecutionContext()).getSchema();
                case RefValidator ref -> ref.getSchemaRef().getSchema();
                default -> parent.findSchemaResourceRoot();
            }));
        }
        return new CountedKeyword(keyword, location, owner, (value, run, at) -> {
            library.validate(run, value, value, at);
            return true;
        });
    }

    /** The library would take the name 007 in a pointer for the index 7, unless it is percent-encoded. */
    private static JsonNode escapeLeadingZeros(JsonNode ref) {
        String text = ref.asText();
        int fragment = text.indexOf('#');
        return fragment < 0
                ? ref
                : JsonNodeFactory.instance.textNode(
                        text.substring(0, fragment) + text.substring(fragment).replaceAll("/0(?=\\d++(/|$))", "/%30"));
    }

    private Schema resolve(Link link, ReferenceLoader documents) {
        String ref = link.from.node.path(link.keyword).asText();
        documents.setCurrentRef(ref);
        try {
            Schema target = Objects.requireNonNull(link.target.get());
            link.from.link(link.keyword, subschema(target.getSchemaNode()));
            return target;
        } catch (RuntimeException | StackOverflowError e) {
            // For a missing target, the library follows "id" from document to document, even in a circle.
            InvalidSchema missing =
                    invalid(formatLocation(link.location), JsonTree.abbreviate(ref) + " does not point to a schema.");
            throw ref.startsWith("#") && e instanceof InvalidSchema
                    ? missing
                    : invalid(e, String.valueOf(missing.getMessage()));
        }
    }

    /** The longest chain of subschemas that apply to one value. */
    private static int height(Subschema schema, int depth, Map<Subschema, Integer> heights, Link start) {
        int height = heights.getOrDefault(schema, 0);
        if (depth + height > ParsedSchema.MAX_DEPTH) {
            throw invalid(
                    formatLocation(start.location),
                    "The references form a loop, or a chain of more than " + ParsedSchema.MAX_DEPTH
                            + " schemas, that enters no property or item.");
        }
        if (height == 0) {
            for (Subschema next : schema.inPlace()) {
                height = Math.max(height, height(next, depth + 1, heights, start));
            }
            heights.put(schema, ++height);
        }
        return height;
    }
}
