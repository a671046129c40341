package io.jofka.sdk.mapping;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The members of a class by their paths, in which arrays and maps add no name. Thread-safe once created. */
public final class ClassFields {
    private static final int MAX_FIELDS = 900;
    private static final int MAX_SENT = 999;

    private final Map<String, String> types = new LinkedHashMap<>();
    private final Map<Object, String> enclosing = new HashMap<>();
    private final ValueCheck values = new ValueCheck();

    public ClassFields(Mapped root, Class<?> type) {
        if (add(root, "", false).equals("object") && !types.isEmpty()) {
            types.put("@", type.getName().replaceAll(".*[.$]", ""));
        }
    }

    /** As the nodes take them, such as {@code address.city:text?}; empty if the class has none that are known. */
    public List<String> list() {
        return types.entrySet().stream()
                .limit(MAX_SENT)
                .map(field -> field.getKey() + ":" + field.getValue())
                .toList();
    }

    public ValueCheck values() {
        return values;
    }

    /** Returns the type of a value, and adds its members. */
    private String add(Mapped value, String prefix, boolean isOptional) {
        return switch (value) {
            case Mapped.Items(Mapped item) -> add(item, prefix, isOptional) + "[]";
            case Mapped.Entries(Mapped entry) -> {
                values.addMap(prefix);
                yield add(entry, prefix, isOptional);
            }
            case Mapped.Bean bean -> addBean(bean, prefix, isOptional);
            case Mapped.Scalar(String name) -> name;
        };
    }

    private String addBean(Mapped.Bean bean, String prefix, boolean isOptional) {
        String outer = enclosing.get(bean.type());
        if (outer != null) {
            values.addRecursion(prefix, outer);
        }
        if (outer != null || types.size() + enclosing.size() >= MAX_FIELDS) {
            return Mapped.ANY.name();
        }
        enclosing.put(bean.type(), prefix);
        List<Mapped> subtypes = bean.subtypes().get();
        boolean isOpen = bean.shape() != Mapped.Shape.EXACT || !subtypes.isEmpty();
        bean.properties().get().forEach(property -> addProperty(property, prefix, isOptional || isOpen));
        subtypes.forEach(subtype -> add(subtype, prefix, true));
        enclosing.remove(bean.type());
        return bean.shape() == Mapped.Shape.WRAPPED ? "any-wrapped" : isOpen ? Mapped.ANY.name() : "object";
    }

    private void addProperty(Mapped.Property property, String prefix, boolean isOptional) {
        String path = prefix + property.name();
        String type = add(property.value(), path + ".", isOptional);
        boolean isPrimitive = property.declared().isPrimitive();
        if (!property.value().equals(Mapped.ANY)) {
            // a record of another subclass may have null here, so that counts as absent
            values.addField(
                    path + ".",
                    type.startsWith("time") && property.hasUnit() ? Mapped.ANY.name() : type,
                    isOptional && isPrimitive ? Object.class : property.declared());
            if (isPrimitive) {
                values.addPrimitive(prefix, property.name());
            }
        }
        for (String alias : property.aliases()) {
            values.addAlias(prefix + alias, property.name());
            types.putIfAbsent(prefix + alias, "=" + path);
        }
        if (!isOptional) {
            values.addMember(prefix, property.name());
        }
        types.put(path, isOptional ? "optional" : isPrimitive || property.omitsEmpty() ? type : type + "?");
    }
}
