package io.jofka.node.registry.format;

import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Which members the objects of a JSON value have and lack. The elements of an array are merged into one outline. */
public final class JsonOutline {
    /** May have and lack every member. */
    public static final JsonOutline ANY = new JsonOutline();

    private static final int MAX_NAMES = 10_000;

    private final Map<String, JsonOutline> members = new HashMap<>();
    private int objects;
    private int occurrences;

    /** A string may be a cell that contains JSON, or an empty one that stands for the default. */
    private boolean hasString;

    private boolean hasBlank;
    private boolean hasNull;
    /** Whether it is ever something other than null or an empty string. */
    private boolean hasContent;

    private JsonOutline() {}

    /** {@link #ANY} if the JSON is too large for an outline. */
    public static JsonOutline of(ByteBuffer data) {
        int from = data.arrayOffset() + data.position();
        JsonOutline root = new JsonOutline();
        try {
            int _ = root.add(JsonScanner.ofBody(data.array(), from, from + data.remaining(), 1), 0, 0);
            return root;
        } catch (JsonFault tooLarge) {
            return ANY;
        }
    }

    /** Returns the number of names in the whole outline. */
    private int add(JsonScanner json, int depth, int namesBefore) {
        int names = namesBefore;
        hasContent |= json.peek() != '"' && json.peek() != 'n';
        if (depth > ParsedSchema.MAX_DEPTH || names > MAX_NAMES) {
            throw new JsonFault("too large", json.position());
        } else if (json.take('{')) {
            objects++;
            for (boolean more = !json.take('}'); more; more = json.more('}')) {
                json.name();
                JsonOutline member = members.computeIfAbsent(JsonText.string(json.text()), _ -> new JsonOutline());
                names = member.add(json, depth + 1, member.occurrences++ == 0 ? names + 1 : names);
            }
        } else if (json.take('[')) {
            for (boolean more = !json.take(']'); more; more = json.more(']')) {
                names = add(json, depth + 1, names);
            }
        } else if (json.peek() == '"') {
            json.string();
            hasString = true;
            hasBlank |= json.tokenLength() == 0;
            hasContent |= json.tokenLength() > 0;
        } else {
            hasNull |= json.peek() == 'n';
            hasBlank |= hasNull;
            json.value();
        }
        return names;
    }

    private boolean isUnknown() {
        return equals(ANY) || hasString;
    }

    /** Empty if no object has the member. */
    public Optional<JsonOutline> member(String name) {
        return isUnknown() ? Optional.of(ANY) : Optional.ofNullable(members.get(name));
    }

    /** Whether an object is known to have one of these members. */
    public boolean hasAnyOf(Set<String> names) {
        return members.keySet().stream().anyMatch(names::contains);
    }

    /** Whether some object may take the default of this member. */
    public boolean mayLack(String name) {
        JsonOutline member = members.get(name);
        return isUnknown() || (member == null ? objects > 0 : (member.occurrences < objects || member.hasBlank));
    }

    /**
     * Whether an object certainly takes the default of this member.
     *
     * @param isRow whether empty cells stand for defaults
     */
    public boolean lacks(String name, boolean isRow) {
        JsonOutline member = members.get(name);
        return member == null ? objects > 0 : (member.occurrences < objects || (isRow && member.hasBlank));
    }

    /**
     * Whether some object certainly has a value for this member.
     *
     * @param isText whether an empty string is a value, and not an empty cell
     */
    public boolean gives(String name, boolean isText) {
        JsonOutline member = members.get(name);
        return member != null && (member.hasContent || (isText && member.hasString));
    }

    /** The members that some object certainly has. */
    public Map<String, JsonOutline> knownMembers() {
        return Collections.unmodifiableMap(members);
    }

    /** Whether some object may have null as this member. */
    public boolean mayBeNull(String name) {
        JsonOutline member = members.get(name);
        return isUnknown() || (member != null && member.hasNull);
    }

    /** {@link #ANY} if it has a member that is no field, such as the wrapper of a union. */
    public JsonOutline withOnly(Predicate<String> isField) {
        return members.keySet().stream().allMatch(isField) ? this : ANY;
    }
}
