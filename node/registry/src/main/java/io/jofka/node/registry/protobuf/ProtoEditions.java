package io.jofka.node.registry.protobuf;

import com.google.protobuf.DescriptorProtos.Edition;
import io.jofka.node.registry.format.InvalidSchema;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewrites a file with an edition as proto3, which Wire's parser reads and which has almost the same grammar. */
final class ProtoEditions {
    private static final Pattern DECLARATION = Pattern.compile("(\\s*+)edition\\s*+=\\s*+[\"'](\\w*+)[\"']");

    /** Strings are matched so that their content stays as it is. */
    private static final Pattern DIFFERENCE = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'"
            + "|\\breserved(?<names>\\s++[A-Za-z_][\\w\\s,]{0,100000}+;)"
            + "|\\b(?<dropped>(?:export|local)(?=\\s++(?:message|enum)\\s++\\w)|option(?=\\s*+[\"']))");

    private ProtoEditions() {}

    /** @param text without comments */
    static Optional<Edition> of(String text) {
        Matcher declaration = DECLARATION.matcher(text);
        if (!declaration.lookingAt()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (declaration.group(2)) {
                    case "2023" -> Edition.EDITION_2023;
                    case "2024" -> Edition.EDITION_2024;
                    default -> throw unsupported();
                });
    }

    static String year(Edition edition) {
        return switch (edition) {
            case EDITION_2023 -> "2023";
            case EDITION_2024 -> "2024";
            default -> throw unsupported();
        };
    }

    static InvalidSchema unsupported() {
        return new InvalidSchema("The syntax must be proto2 or proto3, or the edition 2023 or 2024.");
    }

    /** Quotes reserved names, and drops the words that only limit visibility. */
    static String asProto3(String text) {
        return DIFFERENCE
                .matcher(DECLARATION.matcher(text).replaceFirst("$1syntax = 'proto3'"))
                .replaceAll(found -> {
                    if (found.group("names") != null) {
                        return "reserved" + found.group("names").replaceAll("\\w++", "'$0'");
                    }
                    return found.group("dropped") == null ? "$0" : "";
                });
    }
}
