package io.jofka.node.registry.typed;

import io.jofka.node.registry.format.SchemaFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * How the fields of a record compare with those of a client's class.
 *
 * @param missing fields of the class that the record lacks
 * @param incompatibleFields the number of fields whose JSON the class would misread or reject
 * @param otherTypes the number of fields with another type, held or not
 * @param otherFields the number of fields that the class is not known to have
 */
record FieldMatch(List<String> missing, int incompatibleFields, int otherTypes, int otherFields) {
    /** The type of a field that only some subclasses have. */
    static final String OPTIONAL = "optional";

    /** The type of subclasses that are written inside an object whose only member names them, as the branches of a union are. */
    private static final String WRAPPED = "any-wrapped";

    private static final String ENUM = "enum=";
    private static final Set<String> INTEGERS = Set.of("int", "long", "short", "byte");
    private static final Set<String> FRACTIONS = Set.of("float", "double", "decimal");

    static FieldMatch of(Map<String, String> schema, Map<String, String> ofClass) {
        List<String> missing = new ArrayList<>();
        int incompatibleFields = 0;
        int otherTypes = 0;
        for (Map.Entry<String, String> field : ofClass.entrySet()) {
            String path = field.getKey();
            String declared = schema.get(path);
            if (declared != null
                    && declared.startsWith("union")
                    && field.getValue().startsWith(SchemaFields.OBJECT)) {
                // the JSON names the branch, so none of the fields of the class would be filled
                missing.add(path + " as one record; it is a union");
            } else if (declared != null
                    && declared.startsWith(SchemaFields.OBJECT)
                    && field.getValue().startsWith(WRAPPED)
                    && ofClass.keySet().stream()
                            .anyMatch(below -> below.startsWith(path + ".") && schema.containsKey(below))) {
                // the JSON of one record names no branch, so the class could not read it
                missing.add(path + " as a union of several records; it is one record");
            } else if (declared != null && differs(declared, field.getValue())) {
                otherTypes++;
                incompatibleFields += isAssignable(notNull(field.getValue()), notNull(declared)) ? 0 : 1;
            } else if (declared == null
                    && !path.isEmpty()
                    && !field.getValue().equals(OPTIONAL)
                    && !isInValue(path, schema)) {
                missing.add(path);
            }
        }
        int otherFields = (int) schema.keySet().stream()
                .filter(path -> !ofClass.containsKey(path))
                .count();
        return new FieldMatch(missing, incompatibleFields, otherTypes, otherFields);
    }

    /** How much a version would change the values of a class without rejecting them: by rounding, or by storing zero for null. */
    static int loss(Map<String, String> schema, Map<String, String> ofClass, boolean storesZeroForNull) {
        int loss = 0;
        for (Map.Entry<String, String> field : ofClass.entrySet()) {
            String declared = schema.getOrDefault(field.getKey(), "");
            if (declared.startsWith("float") || declared.startsWith("double")) {
                loss += Math.max(0, precision(field.getValue()) - precision(declared));
            }
            if (storesZeroForNull
                    && field.getValue().endsWith(SchemaFields.NULLABLE)
                    && !declared.endsWith(SchemaFields.NULLABLE)) {
                loss++;
            }
        }
        return loss;
    }

    private static int precision(String type) {
        return switch (notNull(type).replace(SchemaFields.LIST, "")) {
            case "float", "short", "byte" -> 0;
            case "double", "int" -> 1;
            default -> 2;
        };
    }

    /** Whether the schema has a single value above this path, into which the mapper turns an object of the class. */
    private static boolean isInValue(String path, Map<String, String> schema) {
        for (int dot = path.lastIndexOf('.'); dot > 0; dot = path.lastIndexOf('.', dot - 1)) {
            String above = schema.get(path.substring(0, dot));
            if (above != null) {
                return !above.startsWith(SchemaFields.OBJECT) && !above.startsWith("union");
            }
        }
        return false;
    }

    static String notNull(String type) {
        return type.endsWith(SchemaFields.NULLABLE) ? type.substring(0, type.length() - 1) : type;
    }

    private static boolean differs(String declared, String ofClass) {
        if (ofClass.startsWith(SchemaFields.ANY) || ofClass.equals(OPTIONAL) || declared.startsWith(SchemaFields.ANY)) {
            return false;
        }
        boolean losesNull = declared.endsWith(SchemaFields.NULLABLE) && !ofClass.endsWith(SchemaFields.NULLABLE);
        return losesNull || !notNull(declared).equals(notNull(ofClass));
    }

    /** The client rejects an integer that is too large and a null for a primitive, so these need no other version. */
    private static boolean isAssignable(String ofClass, String declared) {
        if (ofClass.endsWith(SchemaFields.LIST) && declared.endsWith(SchemaFields.LIST)) {
            return isAssignable(element(ofClass), element(declared));
        }
        if (ofClass.endsWith(SchemaFields.LIST) || declared.endsWith(SchemaFields.LIST)) {
            return false;
        }
        if (declared.startsWith(ENUM)) {
            return ofClass.equals("text")
                    || (ofClass.startsWith(ENUM) && symbols(ofClass).containsAll(symbols(declared)));
        }
        return ofClass.equals(declared)
                || (ofClass.equals("text") && declared.equals("time"))
                || (INTEGERS.contains(ofClass) && INTEGERS.contains(declared))
                || (FRACTIONS.contains(ofClass) && (INTEGERS.contains(declared) || FRACTIONS.contains(declared)));
    }

    private static String element(String list) {
        return list.substring(0, list.length() - SchemaFields.LIST.length());
    }

    private static List<String> symbols(String type) {
        return List.of(type.substring(ENUM.length()).split(",", -1));
    }
}
