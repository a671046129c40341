package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.api.json.Utf8;
import io.jofka.node.registry.format.DefaultValues;
import io.jofka.node.registry.format.InvalidSchema;
import io.jofka.node.registry.format.JsonOutline;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaSource;
import io.jofka.node.registry.format.VersionPath;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.LargeNumbers;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.lang.ref.SoftReference;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** A JSON Schema of draft 4, 6, 7, 2019-09 or 2020-12. Its data is JSON in UTF-8. */
public final class JsonSchema implements ParsedSchema {
    private static final long STEPS_PER_RECORD = 10_000;
    private static final long STEPS_PER_BYTE = 100;
    private static final long STEPS_PER_SCHEMA_PART = 4;
    private static final long STEPS_FOR_COLUMNS = 1_000_000;
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
    private static final Set<String> SCALARS = Set.of("null", "string", "number", "integer", "boolean");
    private static final int MAX_VISITS = 32;

    /** A recursive schema has endless paths. */
    private static final int MAX_PATHS = 5_000;

    private static final int MAX_PATH_LENGTH = 500;

    /** A tree takes up to 50 times the bytes of its JSON, so concurrent checks of large records share a fifth of the heap. */
    private static final int MAX_CONCURRENT_BYTES =
            (int) Math.min(1 << 30, Runtime.getRuntime().maxMemory() / 250);

    private static final int LARGE_RECORD = 32 << 10;
    private static final Semaphore TREE_MEMORY = new Semaphore(MAX_CONCURRENT_BYTES, true);

    private final String text;
    private final List<SchemaSource.Import> imports;
    private final JsonNode tree;
    /** The imports that were needed so far, by their names. */
    private final Map<String, JsonNode> documents = new ConcurrentHashMap<>();

    private final SchemaGraph graph;
    private volatile @Nullable CsvCoercion cells;

    /** Soft, since caches weigh a schema only by its text. */
    private volatile SoftReference<@Nullable Map<String, String>> defaults = new SoftReference<>(null);

    private JsonSchema(SchemaSource source) {
        byte[] bytes = ReferenceLoader.bytes(source.text());
        tree = JsonTree.read(bytes, 0, bytes.length);
        text = new String(compact(bytes, 0, bytes.length), UTF_8);
        imports = source.imports();
        graph = SchemaGraph.compile(tree, source);
    }

    /** @throws InvalidSchema if it violates its meta-schema or a limit, or a reference does not resolve */
    public static ParsedSchema parse(SchemaSource source) {
        try {
            return new JsonSchema(source);
        } catch (InvalidValue e) {
            throw SchemaGraph.invalid("#" + e.pointer(), e.rule());
        }
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String canonical() {
        ObjectNode references = JsonNodeFactory.instance.objectNode();
        imports.forEach(reference ->
                references.put(reference.name(), JsonTree.canonical(ReferenceLoader.read(reference.text()))));
        return JsonTree.canonical(tree) + (imports.isEmpty() ? "" : JsonTree.canonical(references));
    }

    @Override
    public List<String> incompatibilities(ParsedSchema writer, boolean readerIsNewer, boolean lenient) {
        return canonical().equals(writer.canonical())
                ? List.of()
                : new JsonSchemaCompatibility(readerIsNewer, lenient).reasons(((JsonSchema) writer).graph, graph);
    }

    @Override
    public List<String> recordNames() {
        // For a recursive model, pydantic writes only a $ref at the top level.
        return Stream.of(tree, graph.root().child("$ref").node)
                .map(schema -> schema.path("title").asText())
                .filter(title -> !title.isEmpty())
                .limit(1)
                .toList();
    }

    @Override
    public Optional<Property> property(String path, Map<String, Integer> mapDepths) {
        Nested at = new Nested(tree, tree, 0, false);
        JsonNode schema = tree;
        String above = "";
        boolean isRequired = false;
        for (String name : path.split("\\.", -1)) {
            Nested owner = find(at, part -> part.path("properties").has(name));
            mapDepths.merge(above, owner.maps(), Math::max);
            isRequired = lists(owner.schema().path("required"), name);
            schema = owner.schema().path("properties").path(name);
            at = owner.property(schema);
            above = above.isEmpty() ? name : above + "." + name;
        }
        if (schema.isMissingNode()) {
            return Optional.empty();
        }
        JsonNode declared =
                find(at, part -> part.has("default") || part.has("type")).schema();
        Optional<String> fallback = Optional.ofNullable(at.isAlternative() ? null : declared.get("default"))
                .map(value -> NOT_ASCII.matcher(value.toString()).replaceAll(JsonSchema::escaped));
        boolean isNullable = lists(declared.path("type"), "null")
                || lists(schema.path("oneOf"), "null")
                || lists(schema.path("anyOf"), "null");
        return Optional.of(new Property(fallback, isRequired, isNullable));
    }

    /** The JSON is stored as it is, but its version tells readers the defaults. */
    @Override
    public boolean keepsMeaningOf(ParsedSchema older, VersionPath path, @Nullable String message, JsonOutline value) {
        return older.propertyDefaults().entrySet().stream().noneMatch(before -> {
            String now = propertyDefaults().get(before.getKey());
            boolean isKept = now == null
                    ? DefaultValues.isEmpty(before.getValue())
                            && property(before.getKey(), new HashMap<>()).isEmpty()
                    : agree(before.getValue(), now, DefaultValues::areEqual);
            return !isKept && ((JsonSchema) older).testOwner(value, before.getKey(), JsonOutline::mayLack);
        });
    }

    @Override
    public Optional<String> changedDefault(ParsedSchema older, VersionPath path, JsonOutline value, boolean isRow) {
        return propertyDefaults().entrySet().stream()
                .filter(now -> !agree(
                        older.propertyDefaults().getOrDefault(now.getKey(), now.getValue()),
                        now.getValue(),
                        (one, other) -> !DefaultValues.contradict(one, other)))
                .map(Map.Entry::getKey)
                .filter(property -> testOwner(value, property, (object, name) -> object.lacks(name, isRow)))
                .min(Comparator.naturalOrder());
    }

    private static boolean agree(String json, String otherJson, BiPredicate<JsonNode, JsonNode> rule) {
        return json.equals(otherJson) || rule.test(ReferenceLoader.read(json), ReferenceLoader.read(otherJson));
    }

    /** Tests the objects that would have a property, together with its name. */
    private boolean testOwner(JsonOutline value, String path, BiPredicate<JsonOutline, String> test) {
        Map<String, Integer> mapDepths = new HashMap<>();
        var _ = property(path, mapDepths);
        List<String> names = List.of(path.split("\\.", -1));
        Optional<JsonOutline> owner =
                Optional.of(mapDepths.values().stream().anyMatch(depth -> depth > 0) ? JsonOutline.ANY : value);
        for (String name : names.subList(0, names.size() - 1)) {
            owner = owner.flatMap(above -> above.member(name));
        }
        return owner.filter(object -> test.test(object, names.getLast())).isPresent();
    }

    @Override
    public Map<String, String> propertyDefaults() {
        Map<String, String> known = defaults.get();
        if (known == null) {
            Map<String, String> found = new HashMap<>();
            for (String path :
                    (text.contains("\"default\"") || !imports.isEmpty()) ? propertyPaths() : List.<String>of()) {
                property(path, new HashMap<>())
                        .flatMap(Property::defaultJson)
                        .ifPresent(json -> found.put(path, json.intern()));
            }
            known = Map.copyOf(found);
            defaults = new SoftReference<>(known);
        }
        return known;
    }

    @Override
    public List<String> propertyPaths() {
        List<String> paths = new ArrayList<>();
        Deque<Map.Entry<String, Nested>> open =
                new ArrayDeque<>(List.of(Map.entry("", new Nested(tree, tree, 0, false))));
        while (!open.isEmpty() && paths.size() < MAX_PATHS) {
            Map.Entry<String, Nested> owner = open.remove();
            parts(owner.getValue())
                    .forEach(part -> part.schema().path("properties").forEachEntry((name, property) -> {
                        paths.add(owner.getKey() + name);
                        if (paths.getLast().length() < MAX_PATH_LENGTH) {
                            open.add(Map.entry(paths.getLast() + ".", part.property(property)));
                        }
                    }));
        }
        return paths;
    }

    private static String escaped(MatchResult found) {
        return found.group()
                .chars()
                .mapToObj(unit -> "\\\\u%04x".formatted(unit))
                .collect(Collectors.joining());
    }

    /** Whether an array has this text, or a schema of this type. */
    private static boolean lists(JsonNode array, String text) {
        return StreamSupport.stream(array.spliterator(), false)
                .anyMatch(item ->
                        (item.isObject() ? item.path("type") : item).asText().equals(text));
    }

    /**
     * A part of a document that applies inside this many maps.
     *
     * @param isAlternative whether it is in one of several choices for an object, so that its defaults need not apply
     */
    private record Nested(JsonNode schema, JsonNode document, int maps, boolean isAlternative) {
        Nested property(JsonNode declared) {
            return new Nested(declared, document, 0, isAlternative);
        }
    }

    /** The result may be a missing node. */
    private Nested find(Nested start, Predicate<JsonNode> wanted) {
        return wanted.test(start.schema())
                ? start
                : parts(start).stream()
                        .filter(part -> wanted.test(part.schema()))
                        .findFirst()
                        .orElseGet(() -> start.property(JsonNodeFactory.instance.missingNode()));
    }

    /** Looks through arrays, maps, combinations and references; the nearest parts first. */
    private List<Nested> parts(Nested start) {
        List<Nested> parts = new ArrayList<>(List.of(start));
        for (int i = 0; i < Math.min(MAX_VISITS, parts.size()); i++) {
            Nested next = parts.get(i);
            JsonNode part = next.schema();
            List<Nested> inner = new ArrayList<>(List.of(
                    referenced(next),
                    new Nested(part.path("items"), next.document(), next.maps(), next.isAlternative()),
                    new Nested(
                            part.path("additionalProperties"),
                            next.document(),
                            next.maps() + 1,
                            next.isAlternative())));
            for (String name : List.of("allOf", "anyOf", "oneOf")) {
                boolean hasChoice = !name.equals("allOf")
                        && part.path(name)
                                        .valueStream()
                                        .filter(one -> !SCALARS.contains(
                                                one.path("type").asText()))
                                        .count()
                                > 1;
                part.path(name)
                        .forEach(one -> inner.add(
                                new Nested(one, next.document(), next.maps(), next.isAlternative() || hasChoice)));
            }
            inner.stream().filter(one -> one.schema().isObject()).forEach(parts::add);
        }
        return parts.subList(0, Math.min(MAX_VISITS, parts.size()));
    }

    private Nested referenced(Nested part) {
        String[] address = part.schema().path("$ref").asText().split("#", 2);
        String pointer = address.length > 1 ? address[1] : "";
        JsonNode missing = JsonNodeFactory.instance.missingNode();
        JsonNode document = address[0].isEmpty()
                ? part.document()
                : documents.computeIfAbsent(
                        address[0],
                        name -> imports.stream()
                                .filter(one -> one.name().equals(name))
                                .findFirst()
                                .map(one -> ReferenceLoader.read(one.text()))
                                .orElse(missing));
        boolean isResolved =
                pointer.startsWith("/") || (pointer.isEmpty() && part.schema().has("$ref"));
        return new Nested(isResolved ? document.at(pointer) : missing, document, part.maps(), part.isAlternative());
    }

    @Override
    public void check(byte[] data, int from, int to) {
        if (to - from < LARGE_RECORD) {
            validate(data, from, to);
            return;
        }
        int share = Math.min(to - from, MAX_CONCURRENT_BYTES);
        TREE_MEMORY.acquireUninterruptibly(share);
        try {
            validate(data, from, to);
        } finally {
            TREE_MEMORY.release(share);
        }
    }

    private void validate(byte[] data, int from, int to) {
        StepBudget steps =
                new StepBudget(STEPS_PER_RECORD + STEPS_PER_SCHEMA_PART * graph.size() + STEPS_PER_BYTE * (to - from));
        Error violation = Evaluation.violation(graph.validator(), JsonTree.read(data, from, to), steps);
        if (violation != null) {
            throw Violations.explain(violation);
        }
    }

    @Override
    public void toJson(byte[] data, int from, int to, JsonView view, JsonOut out) {
        if (view.isStandard()) {
            checkSyntax(JsonText.replaceUnpairedSurrogates(data, from, to), 0, to - from);
        } else {
            checkSyntax(data, from, to);
        }
        int start = out.length();
        JsonTree.compact(data, from, to, out);
        if (view.longs() == JsonView.Longs.STRINGS) {
            ByteBuffer quoted = LargeNumbers.quoted(out.array(), start, out.length());
            byte[] json = new byte[quoted.remaining()];
            quoted.get(json);
            out.length(start);
            out.raw(json, 0, json.length);
        } else if ((view.longs() == JsonView.Longs.SAFE || view.longs() == JsonView.Longs.SCHEMA_STRINGS)
                && LargeNumbers.quoted(out.array(), start, out.length()).remaining() > out.length() - start) {
            byte[] json = Arrays.copyOfRange(out.array(), start, out.length());
            out.length(start);
            json = NumberStrings.quote(graph.root(), json, stepsFor(json));
            out.raw(json, 0, json.length);
        }
    }

    @Override
    public byte[] fromJson(byte[] json, int from, int to, @Nullable String message, boolean coerce) {
        int start = Math.max(from, Utf8.start(json, from, to));
        checkSyntax(json, start, to);
        byte[] data = compact(json, start, to);
        if (coerce) {
            StepBudget steps = new StepBudget(STEPS_FOR_COLUMNS);
            data = cells(steps).coerce(data, steps);
        }
        try {
            check(data, 0, data.length);
            return data;
        } catch (InvalidValue invalid) {
            byte[] numbers = NumberStrings.unquote(graph.root(), data, stepsFor(data));
            if (numbers.length == data.length) {
                throw invalid;
            }
            check(numbers, 0, numbers.length);
            return numbers;
        }
    }

    private static StepBudget stepsFor(byte[] json) {
        return new StepBudget(STEPS_FOR_COLUMNS + STEPS_PER_BYTE * json.length);
    }

    private CsvCoercion cells(StepBudget steps) {
        CsvCoercion known = Objects.requireNonNullElseGet(cells, () -> new CsvCoercion(graph.root(), steps));
        cells = known;
        return known;
    }

    @Override
    public Columns columns(@Nullable String message) {
        StepBudget steps = new StepBudget(STEPS_FOR_COLUMNS);
        return cells(steps).columns(steps);
    }

    @Override
    public byte[] fromStandardJson(byte[] json, int from, int to) {
        int start = Math.max(from, Utf8.start(json, from, to));
        byte[] valid = JsonText.replaceUnpairedSurrogates(json, start, to);
        checkSyntax(valid, 0, valid.length);
        valid = compact(valid, 0, valid.length);
        check(valid, 0, valid.length);
        return compact(json, start, to);
    }

    @Override
    public String example(@Nullable String message) {
        return JsonSchemaExample.of(graph.root());
    }

    private static void checkSyntax(byte[] json, int from, int to) {
        try {
            JsonScanner scanner = new JsonScanner(json, from, to, MAX_DEPTH);
            scanner.value();
            scanner.expectEnd();
        } catch (JsonFault e) {
            throw JsonTree.malformed(e);
        }
    }

    private static byte[] compact(byte[] json, int from, int to) {
        JsonOut out = new JsonOut(to - from);
        JsonTree.compact(json, from, to, out);
        return Arrays.copyOf(out.array(), out.length());
    }
}
