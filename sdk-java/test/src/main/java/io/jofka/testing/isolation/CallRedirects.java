package io.jofka.testing.isolation;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Points the calls of the node's classes at substitutes where they would change the whole JVM. A class loader does not
 * separate system properties, loggers or management beans, and libraries such as Helidon and Jersey change them, and start
 * threads that never end, without an option to prevent it. Only references in the constant pool change (JVMS 4.4), no code.
 */
final class CallRedirects {
    /**
     * Static methods that a substitute has with the same names and parameters.
     *
     * @param callers how the names of the calling classes begin
     */
    private record Redirect(String callers, Set<String> methods, Class<?> substitute) {}

    /** By the class that declares the methods. */
    private static final Map<String, Redirect> METHODS = Map.of(
            "java/lang/System",
            new Redirect("", Set.of("getProperty", "setProperty", "clearProperty", "getLogger", "exit"), NodeJvm.class),
            "java/util/logging/Logger",
            new Redirect("", Set.of("getLogger"), NodeLogger.class),
            "java/lang/management/ManagementFactory",
            new Redirect("", Set.of("getPlatformMBeanServer"), NodeJvm.class),
            "org/apache/kafka/common/utils/internals/Exit",
            new Redirect("", Set.of("exit", "halt", "addShutdownHook"), NodeJvm.class),
            "java/util/concurrent/Executors",
            new Redirect("com.yammer.metrics.", Set.of("newScheduledThreadPool"), NodeJvm.class));

    /** Classes that create a timer and never cancel it, with the timer that they get instead. */
    private static final Map<String, Class<?>> TIMERS = Map.of(
            "io.helidon.webserver.LoomServer", NodeTimer.class, "io.helidon.http.DateTimeHelper", DateTimer.class);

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
    /** Each gets two constants at the end of the pool: its name, and the class of that name. */
    private final List<Class<?>> substitutes = new ArrayList<>();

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
        redirects.redirectMethods(className);
        Class<?> timer = TIMERS.get(className);
        if (timer != null) {
            redirects.replaceTimer(timer);
        }
        return redirects.substitutes.isEmpty() ? classFile : redirects.withSubstitutes();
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

    private void redirectMethods(String caller) {
        for (int at : positions) {
            Redirect redirect = at != 0 && bytes[at] == METHOD ? METHODS.get(text(follow(at + 1) + 1)) : null;
            if (redirect != null
                    && caller.startsWith(redirect.callers())
                    && redirect.methods().contains(text(follow(at + 3) + 1))) {
                file.putChar(at + 1, (char) (indexOfName(redirect.substitute()) + 1));
            }
        }
    }

    private void replaceTimer(Class<?> timer) {
        for (int at : positions) {
            if (at != 0 && bytes[at] == CLASS && text(at + 1).equals("java/util/Timer")) {
                file.putChar(at + 1, (char) indexOfName(timer));
            }
        }
    }

    private int indexOfName(Class<?> substitute) {
        if (!substitutes.contains(substitute)) {
            substitutes.add(substitute);
        }
        return positions.length + 2 * substitutes.indexOf(substitute);
    }

    /** The position of the constant whose index is at this position. */
    private int follow(int reference) {
        return positions[file.getChar(reference)];
    }

    private String text(int reference) {
        int at = follow(reference);
        return new String(bytes, at + 3, file.getChar(at + 1), StandardCharsets.ISO_8859_1);
    }

    private byte[] withSubstitutes() {
        int added = substitutes.stream().mapToInt(type -> 6 + name(type).length).sum();
        ByteBuffer result = ByteBuffer.allocate(bytes.length + added);
        result.put(bytes, 0, poolEnd).putChar(COUNT_AT, (char) (positions.length + 2 * substitutes.size()));
        for (Class<?> substitute : substitutes) {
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
