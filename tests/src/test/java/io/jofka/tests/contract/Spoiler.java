package io.jofka.tests.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** Changes one thing in a value, so that it may be wrong; whether it is, the schema tells. */
final class Spoiler {
    /** Fits into the head of a request. */
    static final int LONGEST_TEXT = 5_000;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> PARAMETERS = List.of(
            "",
            " ",
            "x",
            "-1",
            "-2147483649",
            "0",
            "0x1",
            "1.5",
            "1e3",
            "+1",
            "01",
            "2147483648",
            "9223372036854775808",
            "true",
            "TRUE",
            "null",
            "NaN",
            "1e309",
            "99999999999999999999",
            "a,b",
            "a/b",
            "../../x",
            "*",
            "%00",
            "\u0001",
            "ünïcödé \uD83D\uDE00",
            "..",
            "%",
            "&",
            "#",
            "\u0000",
            "\uFFFF",
            "٣",
            "a".repeat(300),
            "a".repeat(LONGEST_TEXT),
            "'; DROP TABLE topics",
            "{}",
            "[]",
            "2026-13-01T00:00:00Z",
            "2026-01-01T00:00:00");

    private final Random random;
    private final Values values;

    Spoiler(Random random, Values values) {
        this.random = random;
        this.values = values;
    }

    String parameter() {
        return PARAMETERS.get(random.nextInt(PARAMETERS.size()));
    }

    /** A copy of a body in which one member, or the whole, is another. */
    JsonNode body(JsonNode given) {
        JsonNode copy = given.deepCopy();
        List<JsonNode> parents = new ArrayList<>();
        collect(copy, parents);
        if (parents.isEmpty() || random.nextInt(20) == 0) {
            return other();
        }
        JsonNode parent = parents.get(random.nextInt(parents.size()));
        if (parent instanceof ObjectNode object) {
            List<String> names = new ArrayList<>();
            object.fieldNames().forEachRemaining(names::add);
            String name = names.get(random.nextInt(names.size()));
            switch (random.nextInt(4)) {
                case 0 -> object.remove(name);
                case 1 -> object.set("unknownMember", other());
                default -> object.set(name, other());
            }
        } else if (parent instanceof ArrayNode array) {
            array.set(random.nextInt(array.size()), other());
        }
        return copy;
    }

    private static void collect(JsonNode node, List<JsonNode> parents) {
        if (node.isContainerNode() && !node.isEmpty()) {
            parents.add(node);
            node.forEach(child -> collect(child, parents));
        }
    }

    private JsonNode other() {
        return switch (random.nextInt(6)) {
            case 0 -> JSON.textNode(parameter());
            case 1 -> JSON.numberNode(BigInteger.TWO.pow(31 + 16 * random.nextInt(4)));
            case 2 -> JSON.numberNode(-1 - random.nextInt(3));
            case 3 -> JSON.numberNode(1.5);
            default -> values.anything(3);
        };
    }

    /** The same text with some bytes lost, doubled or changed. */
    byte[] text(byte[] given) {
        if (given.length == 0) {
            return "{".getBytes(StandardCharsets.UTF_8);
        }
        int at = random.nextInt(given.length);
        byte[] changed = given.clone();
        return switch (random.nextInt(4)) {
            case 0 -> Arrays.copyOf(given, at);
            case 1 -> Arrays.copyOfRange(given, at, given.length);
            case 2 -> Arrays.copyOf(given, given.length + 1 + random.nextInt(3));
            default -> {
                changed[at] = (byte) random.nextInt(256);
                yield changed;
            }
        };
    }
}
