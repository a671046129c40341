package io.jofka.node.rest.body;

import io.jofka.api.model.RejectsNull;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The members of a record, looked up once per type.
 *
 * @param fields the members of its JSON object by name, including those of {@link Unwrapped} records
 */
record RecordShape(Constructor<?> constructor, List<Member> members, Map<String, Member> fields) {
    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return inspect(type);
        }
    };

    /** @param unwrapped the shape of an {@link Unwrapped} record, otherwise null */
    record Member(
            String name,
            Type type,
            boolean nullable,
            boolean rejectsNull,
            @Nullable RecordShape unwrapped) {}

    static RecordShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    private static RecordShape inspect(Class<?> type) {
        List<Member> members = new ArrayList<>();
        List<Class<?>> types = new ArrayList<>();
        Map<String, Member> fields = new LinkedHashMap<>();
        for (RecordComponent component : type.getRecordComponents()) {
            RecordShape unwrapped = component.isAnnotationPresent(Unwrapped.class) ? of(component.getType()) : null;
            boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
            MemberName name = component.getAnnotation(MemberName.class);
            Member member = new Member(
                    name == null ? component.getName() : name.value(),
                    component.getGenericType(),
                    nullable,
                    !nullable || component.isAnnotationPresent(RejectsNull.class),
                    unwrapped);
            members.add(member);
            types.add(component.getType());
            fields.putAll(unwrapped == null ? Map.of(member.name(), member) : unwrapped.fields());
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types.toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new RecordShape(constructor, members, fields);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException("every record has a canonical constructor", impossible);
        }
    }

    /** Creates the record from the values of its fields; returns null if a required one is missing. */
    @Nullable
    Object create(Map<String, Object> values) {
        @Nullable Object[] arguments = new Object[members.size()];
        for (int i = 0; i < arguments.length; i++) {
            Member member = members.get(i);
            arguments[i] = member.unwrapped() == null
                    ? values.get(member.name())
                    : member.unwrapped().create(values);
            if (arguments[i] == null && !member.nullable()) {
                return null;
            }
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException bug) {
            throw new IllegalStateException("records of bodies only hold their values", bug);
        }
    }
}
