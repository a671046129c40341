package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_VARINT;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.registry.protobuf.MessageType.Shape;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.BitSet;

/** Checks a message on its bytes, without building it. */
record WireCheck(WireReader in, MessageTypes types) {
    void message(MessageType type, int end, int depth) {
        WireReader.checkDepth(depth);
        int start = in.at;
        BitSet present = type.required.isEmpty() ? null : new BitSet();
        while (in.at < end) {
            int position = in.at;
            int tag = in.tag(end);
            Field field = type.field(tag >>> 3);
            if (field == null) {
                throw new InvalidValue(type.name() + " has no field with the number " + (tag >>> 3) + ".");
            }
            field.checkWireType(tag);
            try {
                value(field, tag, end, depth);
            } catch (InvalidValue e) {
                throw type.shape == Shape.OBJECT ? locate(e, field, start, position) : new InvalidValue(e.rule());
            }
            if (present != null && field.required) {
                present.set(field.index);
            }
        }
        if (present != null) {
            type.checkRequired(present);
        }
        if (type.shape == Shape.TIMESTAMP || type.shape == Shape.DURATION) {
            time(type.shape, start, end);
        } else if (type.shape == Shape.ANY) {
            any(start, end, depth);
        }
    }

    private void value(Field field, int tag, int end, int depth) {
        if (field.type == FieldDescriptor.Type.STRING) {
            in.skipString(in.delimited(end));
        } else if (field.message != null) {
            message(field.message, in.enter(tag, end), depth + 1);
            if (field.wireType == WIRETYPE_START_GROUP) {
                in.tag(end);
            }
        } else if ((tag & 7) == field.wireType) {
            scalar(field, end);
        } else {
            int packedEnd = in.delimited(end);
            while (in.at < packedEnd) {
                scalar(field, packedEnd);
            }
        }
    }

    private void scalar(Field field, int end) {
        if (field.wireType == WIRETYPE_VARINT) {
            field.checkEnum((int) in.varint(end));
        } else {
            in.skip(field.wireType, end, 0);
        }
    }

    /** Errors in maps and in lists of numbers point at the whole field. */
    private InvalidValue locate(InvalidValue error, Field field, int start, int position) {
        if (field.map || field.packable) {
            return new InvalidValue(error.rule()).within(field.name);
        }
        int index = 0;
        in.at = start;
        while (field.repeated && in.at < position) {
            int tag = in.tag(position);
            in.skip(tag, position, 0);
            index += tag >>> 3 == field.number ? 1 : 0;
        }
        return (field.repeated ? error.within(index) : error).within(field.name);
    }

    private void time(Shape shape, int start, int end) {
        long seconds = 0;
        int nanos = 0;
        in.at = start;
        while (in.at < end) {
            if (in.tag(end) >>> 3 == 1) {
                seconds = in.varint(end);
            } else {
                nanos = (int) in.varint(end);
            }
        }
        new ProtoTime(seconds, nanos).check(shape);
    }

    private void any(int start, int end, int depth) {
        String url = "";
        int from = end;
        int to = end;
        in.at = start;
        while (in.at < end) {
            if (in.tag(end) >>> 3 == 1) {
                url = in.string(in.delimited(end));
            } else {
                to = in.delimited(end);
                from = in.at;
                in.at = to;
            }
        }
        MessageType content = types.ofUrl(url);
        if (content != null) {
            in.at = from;
            message(content, to, depth + 1);
            in.at = end;
        }
    }
}
