package io.jofka.node.rest.data.json;

import java.nio.ByteBuffer;

/** Leaves out the members of objects that are null, which mappers write for the empty fields of a class. */
public final class NullMembers {
    private final byte[] bytes;
    private final JsonScanner json;
    private final JsonOut out;

    private NullMembers(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.json = new JsonScanner(bytes, from, to, 1);
        this.out = new JsonOut(to - from);
    }

    /** @param valid JSON of limited depth, in an array */
    public static ByteBuffer without(ByteBuffer valid) {
        int from = valid.arrayOffset() + valid.position();
        NullMembers copy = new NullMembers(valid.array(), from, from + valid.remaining());
        copy.value();
        return ByteBuffer.wrap(copy.out.array(), 0, copy.out.length());
    }

    private void value() {
        if (json.take('{')) {
            items('{', '}');
        } else if (json.take('[')) {
            items('[', ']');
        } else {
            int start = json.position();
            json.value();
            out.raw(bytes, start, json.position());
        }
    }

    private void items(char open, char close) {
        int first = out.raw(open).length();
        for (boolean hasMore = !json.take(close); hasMore; hasMore = json.more(close)) {
            int mark = out.length();
            out.ascii(mark > first ? "," : "");
            int start = json.position();
            if (open == '{') {
                json.name();
                out.raw(bytes, start, json.position());
            }
            boolean isNull = open == '{' && json.peek() == 'n';
            value();
            out.length(isNull ? mark : out.length());
        }
        out.raw(close);
    }
}
