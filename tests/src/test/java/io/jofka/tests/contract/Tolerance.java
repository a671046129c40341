package io.jofka.tests.contract;

import java.util.Set;
import java.util.stream.Stream;

/** The only flaws with which a request may succeed. It may also be rejected. */
final class Tolerance {
    /** With an optional sign, in the digits of any script. */
    private static final String INTEGER = "[+-]?\\p{Nd}+";

    /** They read their optional bodies as JSON whatever the type, and programs may rely on that. */
    private static final Set<String> IGNORE_MEDIA_TYPE = Set.of("ownTransaction", "abortTransaction");

    private Tolerance() {}

    static boolean covers(Call call, Flaw flaw) {
        ContractDocument.Operation operation = call.operation();
        // null is as good as absent
        if (flaw.kind() == Flaw.Kind.MEMBER_VALUE && flaw.value().equals("null")) {
            return true;
        }
        // probes and scrapers add their own parameters
        if (operation.path().startsWith("/health") || operation.path().equals("/metrics")) {
            return flaw.kind() == Flaw.Kind.UNKNOWN_PARAMETER;
        }
        if (IGNORE_MEDIA_TYPE.contains(operation.id())) {
            return flaw.kind() == Flaw.Kind.MEDIA_TYPE;
        }
        return operation.isProxy() ? coversInProxy(call, flaw) : operation.isRegistry() && coversInRegistry(call, flaw);
    }

    private static boolean coversInProxy(Call call, Flaw flaw) {
        String operation = call.operation().id();
        return switch (flaw.kind()) {
            // the first one counts
            case UNKNOWN_PARAMETER, REPEATED_PARAMETER -> true;
            // an empty parameter is absent, and the words of a search for ACLs may have any case
            case PARAMETER_VALUE ->
                flaw.value().isEmpty()
                        || (operation.equals("listV3Acls") && flaw.value().matches("(?i)[a-z_]+"));
            // only formats with schemas read their members, and scalars are converted
            case MEMBER_VALUE ->
                (flaw.name().matches("/(key|value)_schema(_id)?")
                                && !call.type().matches(".*(avro|protobuf|jsonschema).*"))
                        || switch (flaw.type()) {
                            case "integer" -> flaw.value().matches("\"( *[+-]?[0-9]+ *)?\"|[0-9]+\\.0");
                            case "boolean" -> flaw.value().matches("(?i)\"?(true|false|0|1|)\"?");
                            case "string" -> flaw.value().matches("true|false|-?[0-9][0-9.eE+-]*");
                            default -> false;
                        };
            // a stream has any number of documents, and each has its own result
            case NOT_JSON -> operation.equals("produceV3Records");
            default -> false;
        };
    }

    /** The registry serves clients that were written for Confluent's, and for newer versions of it. */
    private static boolean coversInRegistry(Call call, Flaw flaw) {
        return switch (flaw.kind()) {
            case UNKNOWN_PARAMETER, UNKNOWN_MEMBER -> true;
            // the first one counts
            case REPEATED_PARAMETER -> true;
            // an empty parameter is absent
            case PARAMETER_VALUE ->
                switch (flaw.type()) {
                    case "boolean" -> flaw.value().matches("(?i)true|false|");
                    case "integer" -> flaw.value().matches(INTEGER + "|");
                    default -> false;
                };
            // numbers and booleans may be in quotes
            case MEMBER_VALUE ->
                switch (flaw.type()) {
                    case "boolean" -> flaw.value().matches("\"(true|false)\"");
                    case "integer" -> flaw.value().matches("\"" + INTEGER + "\"");
                    default -> false;
                };
            // metadata or rules without a schema apply to the newest one
            case MISSING_MEMBER ->
                flaw.name().equals("/schema")
                        && Stream.of("metadata", "ruleSet").anyMatch(Flaw.json(call.body())::hasNonNull);
            case MEDIA_TYPE, NOT_JSON -> false;
        };
    }
}
