package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.kafka.MessageSpec.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Rewrites the answers of one run of a scenario so that two correct servers give the same: generated ids become
 * numbered symbols, unordered arrays are sorted, and defaults and the wording of errors are left out.
 */
final class Normalizer {
    /** Matches the prefix of the names of any run. */
    static final Pattern PREFIX = Pattern.compile("run\\d{6}x");

    private static final Set<String> MEMBER_IDS = Set.of("memberId", "leader");
    private static final Set<String> OF_THE_MACHINE =
            Set.of("port", "clusterId", "clientHost", "logDir", "totalBytes", "usableBytes", "heartbeatIntervalMs");
    private static final Map<ApiKeys, Set<String>> OF_THE_METADATA_LOG = Map.of(
            ApiKeys.API_VERSIONS, Set.of("finalizedFeaturesEpoch"),
            ApiKeys.DESCRIBE_QUORUM, Set.of("highWatermark", "logEndOffset", "leaderEpoch"));
    private static final Set<String> GROUP_EPOCHS = Set.of("memberEpoch", "groupEpoch", "assignmentEpoch");
    /** Arrays whose elements belong to those of the request by position, or whose order has a meaning. */
    private static final Set<String> ORDERED =
            Set.of("AclCreationResult", "DeleteAclsFilterResult", "DescribeConfigsSynonym");

    private static final int LONGEST_TEXT = 300;
    private static final long MINUTE = 60_000;

    private final String prefix;
    private final Map<String, String> symbols;

    Normalizer(String prefix) {
        this(prefix, Map.of());
    }

    private Normalizer(String prefix, Map<String, String> symbols) {
        this.prefix = prefix;
        this.symbols = new HashMap<>(symbols);
    }

    /** A copy for answers that must not use up the numbers of symbols. */
    Normalizer copy() {
        return new Normalizer(prefix, symbols);
    }

    void nameTopicId(String id, String name) {
        symbols.put("uuid " + id, "<id of " + name + ">");
    }

    JsonNode normalize(ApiKeys api, JsonNode answer) {
        if (answer.has(RawConnection.CLOSED)) {
            return answer;
        }
        ObjectNode normal = struct(MessageSpec.of(api.name + "Response").fields(), answer);
        for (String name : OF_THE_METADATA_LOG.getOrDefault(api, Set.of())) {
            normal.findParents(name).forEach(parent -> ((ObjectNode) parent).put(name, "<" + name + ">"));
        }
        return normal;
    }

    private ObjectNode struct(List<Field> fields, JsonNode value) {
        boolean failed = fields.stream()
                .anyMatch(
                        field -> isErrorCode(field) && value.path(field.name()).asInt() != 0);
        ObjectNode struct = Json.NODES.objectNode();
        for (Field field : fields) {
            JsonNode given = value.get(field.name());
            boolean message =
                    field.name().endsWith("rrorMessage") || field.name().equals("statusDetail");
            if (given.equals(field.defaultValue()) || (message && failed)) {
                continue;
            }
            if (given.isNull()) {
                struct.putNull(field.name());
            } else if (isErrorCode(field)) {
                struct.put(field.name(), errorName(given.shortValue()));
            } else if (field.name().equals("host")
                    && value.has("port")
                    && !given.asText().isEmpty()) {
                struct.put("host", "<host>");
            } else if (message && !given.asText().isEmpty()) {
                struct.put(field.name(), "<text>");
            } else {
                struct.set(field.name(), field.array() ? array(field, given) : value(field, given));
            }
        }
        return struct;
    }

    private static boolean isErrorCode(Field field) {
        return field.name().endsWith("rrorCode");
    }

    private static String errorName(short code) {
        Errors error = Errors.forCode(code);
        return error.code() == code ? error.name() : "error " + code;
    }

    private ArrayNode array(Field field, JsonNode given) {
        List<Map.Entry<String, JsonNode>> elements = new ArrayList<>();
        for (JsonNode element : given) {
            if (!belongsToAnotherRun(element)) {
                elements.add(Map.entry(Json.text(copy().value(field, element)), element));
            }
        }
        if (!ORDERED.contains(field.type())) {
            elements.sort(Comparator.comparing(Map.Entry::getKey));
        }
        ArrayNode array = Json.NODES.arrayNode();
        elements.forEach(element -> array.add(value(field, element.getValue())));
        return array;
    }

    private boolean belongsToAnotherRun(JsonNode element) {
        return element.valueStream()
                .map(JsonNode::asText)
                .anyMatch(text -> PREFIX.matcher(text).find() && !text.contains(prefix));
    }

    private JsonNode value(Field field, JsonNode given) {
        if (field.isStruct()) {
            return struct(field.fields(), given);
        }
        return field.type().equals("uuid") ? symbol("uuid", given) : plain(field.name(), given);
    }

    /** Normalizes by the name alone, so also within record batches. */
    private JsonNode plain(String name, JsonNode given) {
        if (given.isArray()) {
            ArrayNode array = Json.NODES.arrayNode();
            given.forEach(element -> array.add(plain(name, element)));
            return array;
        }
        if (given.isObject()) {
            ObjectNode object = Json.NODES.objectNode();
            given.forEachEntry((key, value) -> object.set(key, plain(key, value)));
            return object;
        }
        boolean set = given.isTextual() ? !given.asText().isEmpty() : given.asLong() >= 0;
        if (set && OF_THE_MACHINE.contains(name)) {
            return Json.NODES.textNode("<" + name + ">");
        }
        if (set && given.isTextual() && MEMBER_IDS.contains(name)) {
            return symbol("member", given);
        }
        if (given.asLong() > 0 && GROUP_EPOCHS.contains(name)) {
            return symbol("epoch", given);
        }
        if (set && (name.endsWith("roducerId") || name.equals("sessionId"))) {
            return symbol(name.equals("sessionId") ? "session" : "producer", given);
        }
        return given.isTextual() ? text(given.asText()) : given.isIntegralNumber() ? number(given) : given;
    }

    private JsonNode text(String given) {
        String text = given.replace(prefix, "@")
                .replace(HexFormat.of().formatHex(prefix.getBytes(StandardCharsets.UTF_8)), "@");
        return Json.NODES.textNode(
                text.length() > LONGEST_TEXT
                        ? text.substring(0, 20) + "... (" + text.length() + " characters, hash " + text.hashCode() + ")"
                        : text);
    }

    private static JsonNode number(JsonNode given) {
        long after = given.asLong() - BatchJson.TIME;
        if (after >= -10 * MINUTE && after <= 10 * MINUTE) {
            return Json.NODES.textNode(after == 0 ? "$time" : "$time%+d".formatted(after));
        }
        return after > 0 && given.asLong() < System.currentTimeMillis() + MINUTE ? Json.NODES.textNode("<now>") : given;
    }

    private JsonNode symbol(String kind, JsonNode given) {
        String key = kind + " " + given.asText();
        long known =
                symbols.values().stream().filter(s -> s.startsWith("<" + kind)).count();
        return Json.NODES.textNode(symbols.computeIfAbsent(key, _ -> "<" + kind + " " + (known + 1) + ">"));
    }
}
