package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.protobuf.MessageType.Field;
import java.util.List;
import java.util.stream.Stream;

/** What the versions from a writer's to a reader's say about the numbers and names of a message. */
record MessageHistory(List<MessageIndexes> versions) {
    static final MessageHistory NONE = new MessageHistory(List.of());

    /** Whether some version lacks the number, which is then reused rather than renamed. */
    boolean lacksNumber(Field field) {
        return owners(field).anyMatch(owner -> owner.field(field.number) == null);
    }

    /** Whether every version has the name, so that another number means a move rather than a rename. */
    boolean keepsName(Field field) {
        return owners(field).allMatch(owner -> owner.field(field.name) != null);
    }

    /** Whether some version lacks this value of an enum field. */
    boolean lacksValue(Field field, int number) {
        return owners(field)
                .map(owner -> owner.field(field.number))
                .anyMatch(same -> same == null
                        || same.type != FieldDescriptor.Type.ENUM
                        || same.descriptor.getEnumType().findValueByNumber(number) == null);
    }

    private Stream<MessageType> owners(Field field) {
        return versions.stream()
                .flatMap(version -> Stream.ofNullable(
                        version.find(field.descriptor.getContainingType().getFullName())));
    }
}
