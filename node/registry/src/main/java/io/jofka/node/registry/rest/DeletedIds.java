package io.jofka.node.registry.rest;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.node.registry.proto.RetiredId;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What is left of a permanently deleted schema, as text for backups: its id, and hashes of its GUID and of its meaning. */
final class DeletedIds {
    private static final int MAX_PER_REQUEST = 100;
    private static final String EXPECTED = "a list of at most " + MAX_PER_REQUEST + " strings as GET returns them";
    private static final Pattern FORM = Pattern.compile("([1-9][0-9]{0,9}):([0-9a-f]{8}):([0-9a-f]{16})");

    private DeletedIds() {}

    static String format(Map.Entry<Integer, RetiredId> deleted) {
        HexFormat hex = HexFormat.of();
        return deleted.getKey() + ":" + hex.toHexDigits(deleted.getValue().getGuidHash()) + ":"
                + hex.toHexDigits(deleted.getValue().getIdentityHash());
    }

    static Map<Integer, RetiredId> parse(JsonNode body) {
        return parse(
                RegistryBodies.member(
                                body, "deleted", list -> list.isArray() && list.size() <= MAX_PER_REQUEST, EXPECTED)
                        .stream()
                        .flatMap(JsonNode::valueStream));
    }

    static Map<Integer, RetiredId> parse(Stream<JsonNode> items) {
        Map<Integer, RetiredId> ids = new HashMap<>();
        items.forEach(item -> {
            Matcher parts = FORM.matcher(item.asText());
            if (!parts.matches() || Long.parseLong(parts.group(1)) > Integer.MAX_VALUE) {
                throw RegistryBodies.invalidMember("deleted", EXPECTED);
            }
            ids.put(
                    Integer.valueOf(parts.group(1)),
                    RetiredId.newBuilder()
                            .setGuidHash(HexFormat.fromHexDigits(parts.group(2)))
                            .setIdentityHash(HexFormat.fromHexDigitsToLong(parts.group(3)))
                            .build());
        });
        return ids;
    }
}
