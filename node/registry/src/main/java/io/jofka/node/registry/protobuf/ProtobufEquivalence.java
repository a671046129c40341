package io.jofka.node.registry.protobuf;

import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.format.JsonOutline;
import io.jofka.node.registry.protobuf.MessageType.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Decides whether JSON that two versions accept is the same value in both. Single use. */
final class ProtobufEquivalence {
    private record Pair(MessageType older, MessageType newer, JsonOutline value) {}

    private final Set<Pair> seen = new HashSet<>();
    private final Deque<Pair> pending = new ArrayDeque<>();

    /** Of the fields that have become optional. Only the newer version stores a zero that is given. */
    private boolean lacksOptionalField;

    private boolean givesOptionalField;

    boolean isEquivalent(MessageType older, MessageType newer, JsonOutline value) {
        pending.add(new Pair(older, newer, value));
        while (!pending.isEmpty()) {
            Pair next = pending.remove();
            if (seen.add(next) && !hasSameFields(next.older(), next.newer(), next.value())) {
                return false;
            }
        }
        return givesOptionalField || !lacksOptionalField;
    }

    private boolean hasSameFields(MessageType older, MessageType newer, JsonOutline value) {
        for (Field before : older.fields) {
            for (String name : List.of(before.name, before.descriptor.getJsonName())) {
                Field after = newer.field(name);
                if (after != null && !isSame(before, after, value.member(name))) {
                    return false;
                }
            }
            // a renamed field is given in no JSON that both accept, but readers find it by its number
            Field renamed = newer.field(before.number);
            if (renamed != null && !isSame(before, renamed, Optional.empty())) {
                return false;
            }
            if (renamed != null && renamed.presence && !before.presence) {
                boolean isText =
                        before.type == FieldDescriptor.Type.STRING || before.type == FieldDescriptor.Type.BYTES;
                boolean isGiven =
                        value.gives(before.name, isText) || value.gives(before.descriptor.getJsonName(), isText);
                givesOptionalField |= isGiven;
                lacksOptionalField |= !isGiven;
            }
        }
        return older.name().equals(newer.name());
    }

    /** A field that is not given still shows its zero value. */
    private boolean isSame(Field before, Field after, Optional<JsonOutline> given) {
        if ((given.isPresent() && before.number != after.number)
                || before.type != after.type
                || before.repeated != after.repeated
                || (before.presence && !after.presence)) {
            return false;
        } else if (before.message != null) {
            given.ifPresent(value -> pending.add(
                    new Pair(before.messageType(), after.messageType(), before.map ? JsonOutline.ANY : value)));
            return true;
        }
        return before.descriptor
                        .toProto()
                        .getDefaultValue()
                        .equals(after.descriptor.toProto().getDefaultValue())
                && (before.type != FieldDescriptor.Type.ENUM
                        || hasSameSymbols(before.descriptor.getEnumType(), after.descriptor.getEnumType()));
    }

    private static boolean hasSameSymbols(EnumDescriptor older, EnumDescriptor newer) {
        return older.getValues().stream().allMatch(before -> {
            EnumValueDescriptor after = newer.findValueByName(before.getName());
            // of several aliases, a read shows the first
            return after != null
                    && after.getNumber() == before.getNumber()
                    && newer.findValueByNumber(after.getNumber())
                            .getName()
                            .equals(older.findValueByNumber(after.getNumber()).getName());
        });
    }
}
