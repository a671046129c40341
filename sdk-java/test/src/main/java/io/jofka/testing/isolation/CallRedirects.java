package io.jofka.testing.isolation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Points the calls of the node's classes at substitutes where they would change the whole JVM. A class loader does not
 * separate system properties or loggers, and libraries such as Helidon and Jersey set both without an option to prevent
 * it. Only references in the constant pool change (JVMS 4.4), no code.
 */
final class CallRedirects {
    /** Static methods of the JDK, by class. Their substitute has them with the same names and parameters. */
    private static final Map<String, Redirect> METHODS = Map.of(
            "java/lang/System",
            new Redirect(Set.of("getProperty", "setProperty", "clearProperty", "getLogger"), NodeSystem.class),
            "java/util/logging/Logger",
            new Redirect(Set.of("getLogger"), NodeLogger.class));

    private static final List<Class<?>> SUBSTITUTES = List.of(NodeSystem.class, NodeLogger.class, NodeTimer.class);

    private record Redirect(Set<String> names, Class<?> substitute) {}

    /** Creates a timer that it never cancels. */
    private static final String WEB_SERVER = "io.helidon.webserver.LoomServer";

    private static final int COUNT_AT = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int METHOD = 10;

    private final byte[] bytes;
    private final ByteBuffer file;
    /** The position of each constant; 0 for the unused index after a long or a double. */
    private final int[] positions;

    private final int poolEnd;

    private CallRedirects(byte[] bytes) {
        this.bytes = bytes;
        file = ByteBuffer.wrap(bytes);
        positions = new int[file.getChar(COUNT_AT)];
        int at = COUNT_AT + 2;
        for (int index = 1; index < positions.length; ) {
            positions[index] = at;
            index += bytes[at] == LONG || bytes[at] == DOUBLE ? 2 : 1;
            at += size(at);
        }
        poolEnd = at;
    }

    /** Returns the class file with its calls redirected. May change the given array. */
    static byte[] apply(String className, byte[] classFile) {
        CallRedirects redirects = new CallRedirects(classFile);
        return redirects.redirect(className.equals(WEB_SERVER)) ? redirects.withSubstitutes() : classFile;
    }

    private int size(int at) {
        return switch (bytes[at]) {
            case UTF8 -> 3 + file.getChar(at + 1);
            case CLASS, 8, 16, 19, 20 -> 3;
            case 15 -> 4;
            case 3, 4, 9, METHOD, 11, 12, 17, 18 -> 5;
            case LONG, DOUBLE -> 9;
            default -> throw new ClassFormatError("unknown kind of constant: " + bytes[at]);
        };
    }

    /** Refers to the constants that {@link #withSubstitutes} appends. Returns whether anything has changed. */
    private boolean redirect(boolean replacesTimer) {
        boolean changed = false;
        for (int at : positions) {
            Redirect redirect = at != 0 && bytes[at] == METHOD ? METHODS.get(text(follow(at + 1) + 1)) : null;
            if (redirect != null && redirect.names().contains(text(follow(at + 3) + 1))) {
                file.putChar(at + 1, (char) (indexOfName(redirect.substitute()) + 1));
                changed = true;
            }
        }
        for (int at : replacesTimer ? positions : new int[0]) {
            if (at != 0 && bytes[at] == CLASS && text(at + 1).equals("java/util/Timer")) {
                file.putChar(at + 1, (char) indexOfName(NodeTimer.class));
                changed = true;
            }
        }
        return changed;
    }

    private int indexOfName(Class<?> substitute) {
        return positions.length + 2 * SUBSTITUTES.indexOf(substitute);
    }

    /** The position of the constant whose index is at this position. */
    private int follow(int reference) {
        return positions[file.getChar(reference)];
    }

    private String text(int reference) {
        int at = follow(reference);
        return new String(bytes, at + 3, file.getChar(at + 1), StandardCharsets.ISO_8859_1);
    }

    /** Appends two constants for each substitute: its name, and the class of that name. */
    private byte[] withSubstitutes() {
        int added = SUBSTITUTES.stream().mapToInt(type -> 6 + name(type).length).sum();
        ByteBuffer result = ByteBuffer.allocate(bytes.length + added);
        result.put(bytes, 0, poolEnd).putChar(COUNT_AT, (char) (positions.length + 2 * SUBSTITUTES.size()));
        for (Class<?> substitute : SUBSTITUTES) {
            byte[] name = name(substitute);
            result.put((byte) UTF8).putChar((char) name.length).put(name);
            result.put((byte) CLASS).putChar((char) indexOfName(substitute));
        }
        return result.put(bytes, poolEnd, bytes.length - poolEnd).array();
    }

    private static byte[] name(Class<?> type) {
        return type.getName().replace('.', '/').getBytes(StandardCharsets.US_ASCII);
    }
}
