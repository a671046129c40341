package io.jofka.sdk;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What reflection tells of a class that is mapped to JSON, and of the classes of its fields. */
final class ClassShape {
    private static final int MAX_FIELDS = 900;
    private static final String LIST = "[]";
    private static final String ANY = "any";
    private static final Map<Class<?>, String> SCALARS = Map.ofEntries(
            Map.entry(Boolean.class, "boolean"),
            Map.entry(Byte.class, "byte"),
            Map.entry(Short.class, "short"),
            Map.entry(Integer.class, "int"),
            Map.entry(Long.class, "long"),
            Map.entry(Float.class, "float"),
            Map.entry(Double.class, "double"),
            Map.entry(BigDecimal.class, "decimal"),
            Map.entry(String.class, "text"),
            Map.entry(UUID.class, "text"),
            Map.entry(byte[].class, "bytes"));

    private final FieldNaming naming;
    private final Set<Class<?>> classes = new LinkedHashSet<>();
    private final Map<String, String> types = new LinkedHashMap<>();
    private final Map<Class<?>, String> enclosing = new HashMap<>();
    private final Set<String> ignored = new HashSet<>();
    private final ValueCheck values = new ValueCheck();
    private Map<Type, Argument> typeArguments = Map.of();
    private int subclassDepth;

    /** @param scope the type arguments where this one was written */
    private record Argument(Type type, Map<Type, Argument> scope) {}

    ClassShape(Class<?> type) {
        this(type, FieldNaming.LOWER_CAMEL_CASE);
    }

    ClassShape(Class<?> type, FieldNaming naming) {
        this.naming = naming;
        String root = type(type, "");
        if (!types.isEmpty() && root.equals("object")) {
            types.put("@", type.getName().replaceAll(".*[.$]", ""));
        }
    }

    /** All fields as the nodes take them, such as {@code address.city:text?}; empty if the class has none that are known. */
    List<String> fields() {
        return types.entrySet().stream()
                .limit(MAX_FIELDS + 99)
                .map(field -> field.getKey() + ":" + field.getValue())
                .toList();
    }

    ValueCheck values() {
        return values;
    }

    /** The application's own classes. */
    Set<Class<?>> classes() {
        return classes;
    }

    /** Whether the name of an annotation, on a class or one of its members, has this text. An opening parenthesis ends the name. */
    boolean hasAnnotation(String part) {
        return classes.stream().anyMatch(type -> hasAnnotation(members(type), part));
    }

    private static Stream<AnnotatedElement> members(Class<?> type) {
        return Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {type},
                        type.getDeclaredFields(),
                        type.getDeclaredMethods(),
                        type.getDeclaredConstructors())
                .flatMap(Arrays::stream);
    }

    private static boolean hasAnnotation(Stream<AnnotatedElement> elements, String part) {
        return elements.flatMap(element -> Arrays.stream(element.getAnnotations()))
                .anyMatch(annotation -> (annotation.annotationType().getName() + "(").contains(part));
    }

    /** Returns the type of a value, and adds its fields. Lists, maps and optionals have the type of their content. */
    private String type(Type type, String prefix) {
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Type[] arguments = generic.getActualTypeArguments();
            if (isApplicationClass(raw)) {
                return typeInScope(bind(generic), raw, prefix);
            }
            if (Map.class.isAssignableFrom(raw)) {
                values.addMap(prefix);
            }
            return type(arguments[arguments.length - 1], prefix) + (Iterable.class.isAssignableFrom(raw) ? LIST : "");
        }
        Argument argument = typeArguments.get(type);
        if (argument != null) {
            return typeInScope(argument.scope(), argument.type(), prefix);
        }
        if (type instanceof GenericArrayType array) {
            return type(array.getGenericComponentType(), prefix) + LIST;
        }
        if (type instanceof WildcardType wildcard) {
            return type(wildcard.getUpperBounds()[0], prefix);
        }
        if (!(type instanceof Class<?> plain)) {
            return ANY;
        }
        if (plain.isPrimitive() || SCALARS.containsKey(plain)) {
            return SCALARS.getOrDefault(plain, plain.getName());
        }
        if (plain.isArray()) {
            return type(plain.getComponentType(), prefix) + LIST;
        }
        if (plain.isEnum()) {
            return Arrays.stream(plain.getDeclaredFields())
                    .filter(Field::isEnumConstant)
                    .map(constant -> givenName(List.of(constant)).orElse(constant.getName()))
                    .sorted()
                    .collect(Collectors.joining(",", "enum=", ""));
        }
        if (!isApplicationClass(plain)) {
            return plain.getName().startsWith("java.time.") ? "time" : ANY;
        }
        String outer = enclosing.get(plain);
        if (outer != null && plain.getTypeParameters().length == 0) {
            values.addRecursion(prefix, outer);
        }
        return outer != null || types.size() >= MAX_FIELDS ? ANY : object(plain, prefix);
    }

    private Map<Type, Argument> bind(ParameterizedType generic) {
        Map<Type, Argument> bound = new HashMap<>();
        Type[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            bound.put(variables[i], new Argument(generic.getActualTypeArguments()[i], typeArguments));
        }
        return bound;
    }

    private String typeInScope(Map<Type, Argument> scope, Type type, String prefix) {
        Map<Type, Argument> outer = typeArguments;
        typeArguments = scope;
        String found = type(type, prefix);
        typeArguments = outer;
        return found;
    }

    private String object(Class<?> type, String prefix) {
        classes.add(type);
        enclosing.put(type, prefix);
        boolean isUnknown = Modifier.isAbstract(type.getModifiers())
                || Iterable.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || naming.within(type).isEmpty()
                || Stream.of("JsonUnwrapped", "JsonAny", "JsonValue", "JsonSubTypes")
                        .anyMatch(name -> hasAnnotation(members(type), name));
        subclassDepth += isUnknown ? 1 : 0;
        Map<Type, Argument> own = typeArguments;
        for (Class<?> level = type; level != null && isApplicationClass(level); level = level.getSuperclass()) {
            ignoreListed(level, prefix);
            Arrays.stream(level.getDeclaredFields()).forEach(field -> field(field, prefix));
            typeArguments = level.getGenericSuperclass() instanceof ParameterizedType parent ? bind(parent) : Map.of();
        }
        typeArguments = own;
        if (type.isSealed()) {
            Arrays.stream(type.getPermittedSubclasses()).forEach(subclass -> type(subclass, prefix));
        }
        annotationValues(Stream.of(type), "JsonSubTypes")
                .filter(any -> !type.isSealed())
                .forEach(subtype -> type((Class<?>) value((Annotation) subtype), prefix));
        subclassDepth -= isUnknown ? 1 : 0;
        enclosing.remove(type);
        return isUnknown ? ANY : "object";
    }

    /** Adds the fields that an annotation of a class, or of the field that holds it, hides. */
    private void ignoreListed(AnnotatedElement element, String prefix) {
        for (Annotation annotation : element.getAnnotations()) {
            if (annotation.annotationType().getSimpleName().equals("JsonIgnoreProperties")
                    && value(annotation) instanceof String[] names) {
                Arrays.stream(names).forEach(name -> ignored.add(prefix + name));
            }
        }
    }

    private void field(Field field, String prefix) {
        List<AnnotatedElement> places = annotatedElements(field);
        boolean isProperty =
                places.size() > 1 || Modifier.isPublic(field.getModifiers()) || hasAnnotation(places.stream(), "Json");
        String path = prefix + name(field, places);
        if (!isProperty
                || ignored.contains(path)
                || field.isSynthetic()
                || (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) != 0
                || hasAnnotation(places.stream(), "JsonIgnore(")
                || hasAnnotation(places.stream(), "JsonbTransient")) {
            return;
        }
        places.forEach(place -> ignoreListed(place, path + "."));
        String type = type(field.getGenericType(), path + ".");
        if (Stream.of("Deserialize", "Adapter").noneMatch(custom -> hasAnnotation(places.stream(), custom))) {
            boolean hasUnit = type.startsWith("time")
                    && (field.getType() == Year.class || hasAnnotation(places.stream(), "Format"));
            values.addField(path + ".", hasUnit ? ANY : type, field.getType());
            if (field.getType().isPrimitive() && !hasAnnotation(Stream.of(field.getDeclaringClass()), "Deserialize")) {
                values.addPrimitive(prefix, path.substring(prefix.length()));
            }
        }
        annotationValues(places.stream(), "JsonAlias").forEach(alias -> {
            values.addAlias(prefix + alias, path.substring(prefix.length()));
            types.putIfAbsent(prefix + alias, "=" + path);
        });
        if (subclassDepth == 0) {
            values.addMember(prefix, path.substring(prefix.length()));
        }
        types.put(path, subclassDepth > 0 ? "optional" : field.getType().isPrimitive() ? type : type + "?");
    }

    /** The field, its accessors, and the parameters of constructors that have its name in any notation. */
    private static List<AnnotatedElement> annotatedElements(Field field) {
        List<AnnotatedElement> places = new ArrayList<>(List.of(field));
        Class<?> owner = field.getDeclaringClass();
        for (Method method : owner.getDeclaredMethods()) {
            if (method.getName().matches("(?i)(get|set|is)?\\Q" + field.getName() + "\\E")) {
                places.add(method);
            }
        }
        Arrays.stream(owner.getDeclaredConstructors())
                .flatMap(constructor -> Arrays.stream(constructor.getParameters()))
                .filter(parameter -> givenName(List.of(parameter))
                        .filter(name -> name.replace("_", "").equalsIgnoreCase(field.getName()))
                        .isPresent())
                .forEach(places::add);
        return places;
    }

    /** The items in the value of an annotation. */
    private static Stream<Object> annotationValues(Stream<AnnotatedElement> elements, String name) {
        return elements.flatMap(element -> Arrays.stream(element.getAnnotations()))
                .filter(annotation ->
                        annotation.annotationType().getSimpleName().equals(name))
                .flatMap(annotation ->
                        value(annotation) instanceof Object[] items ? Arrays.stream(items) : Stream.empty());
    }

    private static boolean isApplicationClass(Class<?> type) {
        return !type.getName().startsWith("java.");
    }

    private String name(Field field, List<AnnotatedElement> places) {
        // the property of a bean's isFragile() is fragile
        String name = !field.getDeclaringClass().isRecord()
                        && field.getName().matches("is[A-Z].*")
                        && places.stream()
                                .anyMatch(place -> place instanceof Method getter
                                        && getter.getName().equals(field.getName()))
                ? Character.toLowerCase(field.getName().charAt(2))
                        + field.getName().substring(3)
                : field.getName();
        return givenName(places)
                .orElseGet(() ->
                        naming.within(field.getDeclaringClass()).orElse(naming).apply(name));
    }

    private static Optional<String> givenName(List<AnnotatedElement> places) {
        return places.stream()
                .flatMap(element -> Arrays.stream(element.getAnnotations()))
                .filter(annotation ->
                        annotation.annotationType().getSimpleName().matches("Jsonb?Property"))
                .map(annotation -> value(annotation).toString())
                .filter(name -> !name.isEmpty())
                .findFirst();
    }

    private static Object value(Annotation annotation) {
        try {
            return annotation.annotationType().getMethod("value").invoke(annotation);
        } catch (ReflectiveOperationException another) {
            return "";
        }
    }
}
