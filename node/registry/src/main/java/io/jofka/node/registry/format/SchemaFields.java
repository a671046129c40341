package io.jofka.node.registry.format;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The fields of a record or message at all depths, with the paths and types in which clients describe their classes. */
public final class SchemaFields {
    public static final String ANY = "any";
    public static final String OBJECT = "object";

    /** Ends the type of a field that may be null or absent. */
    public static final String NULLABLE = "?";

    /** Follows the type of the items of an array. */
    public static final String LIST = "[]";

    private static final int MAX_FIELDS = 5_000;

    private final Map<String, String> types = new LinkedHashMap<>();

    private final Map<String, Integer> numbers = new HashMap<>();
    private final Map<String, Integer> mapDepths = new HashMap<>();

    private final Map<String, String> formerNames = new HashMap<>();
    private final Map<String, String> unsetSymbols = new HashMap<>();
    private final Set<String> nonZeroDefaults = new HashSet<>();

    /** The paths of Avro fields whose default is not null, false, 0 or empty. */
    public Set<String> nonZeroDefaults() {
        return nonZeroDefaults;
    }

    /** Notes the symbol that a Protobuf enum shows if nobody has set it. */
    public void unsetSymbol(String path, String symbol) {
        unsetSymbols.put(path, '"' + symbol + '"');
    }

    /** That symbol as JSON. */
    public Optional<String> unsetSymbol(String path) {
        return Optional.ofNullable(unsetSymbols.get(path));
    }

    /** The paths that Avro fields have as aliases, each with the path of its field. */
    public Map<String, String> formerNames() {
        return formerNames;
    }

    /** Gives an Avro name a new number each time that its field is renamed, since it may then be used for another. */
    public void numberAfter(SchemaFields previous) {
        numbers.putAll(previous.numbers);
        formerNames.keySet().stream()
                .filter(path -> previous.types.containsKey(path) && !previous.formerNames.containsKey(path))
                .forEach(path -> numbers.merge(path, 1, Integer::sum));
    }

    /** Notes the number by which Protobuf identifies a field. */
    public void number(String path, int number) {
        numbers.put(path, number);
    }

    /** The paths that this version has renamed, by an alias in Avro or under the same number in Protobuf. */
    public Map<String, String> renamesAfter(SchemaFields previous) {
        Map<String, String> renames = new HashMap<>(formerNames);
        Map<String, String> byNumber = new HashMap<>();
        numbers.forEach((path, number) -> byNumber.put(path.replaceFirst("[^.]*$", "") + number, path));
        previous.numbers.forEach((path, number) ->
                renames.put(path, byNumber.getOrDefault(path.replaceFirst("[^.]*$", "") + number, path)));
        return renames;
    }

    /** Whether these names mean the same fields in another version. */
    public boolean hasSameNumbers(SchemaFields other, Collection<String> paths) {
        return paths.stream().allMatch(path -> Objects.equals(numbers.get(path), other.numbers.get(path)));
    }

    public static String enumOf(Collection<String> symbols) {
        return "enum=" + String.join(",", new TreeSet<>(symbols));
    }

    /** Branches of a union that disagree about a field make it {@link #ANY}. */
    public void add(String path, String type) {
        types.merge(path, type, (one, other) -> one.equals(other) ? one : ANY);
    }

    /** Whether further objects must be added as {@link #ANY}, without their fields. */
    public boolean isFull() {
        return types.size() >= MAX_FIELDS;
    }

    public Map<String, String> types() {
        return types;
    }

    /** Notes that the values of a field are inside one more map. */
    public void map(String path) {
        mapDepths.merge(path, 1, Integer::sum);
    }

    public Map<String, Integer> mapDepths() {
        return mapDepths;
    }
}
