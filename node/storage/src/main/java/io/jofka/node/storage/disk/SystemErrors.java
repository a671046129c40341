package io.jofka.node.storage.disk;

import io.jofka.node.common.DiskFullException;
import io.jofka.node.common.TooManyOpenFilesException;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Distinguishes a full disk and a lack of file descriptors from other failures. The JDK passes on only the operating
 * system's message, in the language of the process, so this class asks the operating system for its messages.
 * Immutable.
 */
final class SystemErrors {
    private static final int ENFILE = 23;
    private static final int EMFILE = 24;
    private static final int ENOSPC = 28;

    /**
     * The value on Linux, followed by that on macOS and the BSDs; on each, the other value is an error that file
     * operations never return.
     */
    private static final int EDQUOT = 122;

    private static final int EDQUOT_BSD = 69;
    private static final int MAX_MESSAGE_BYTES = 1_000;

    /** Parts of the English messages, for systems whose messages cannot be looked up. */
    private static final List<String> FULL = List.of("no space left", "quota exceeded");

    private static final List<String> NO_DESCRIPTORS = List.of("too many open files", "no file descriptors available");

    private static final SystemErrors OF_THIS_SYSTEM = new SystemErrors(SystemErrors::strerror);

    private final Set<String> full = new HashSet<>();
    private final Set<String> noDescriptors = new HashSet<>();

    /**
     * @param messages returns the system's messages for an error number, as this process may see them; empty if
     *     unknown
     */
    SystemErrors(IntFunction<Set<String>> messages) {
        full.addAll(messages.apply(ENOSPC));
        full.addAll(messages.apply(EDQUOT));
        full.addAll(messages.apply(EDQUOT_BSD));
        noDescriptors.addAll(messages.apply(EMFILE));
        noDescriptors.addAll(messages.apply(ENFILE));
    }

    /** Returns a specific exception for failures that callers can recover from, otherwise the failure itself. */
    static IOException translated(IOException failure) {
        return OF_THIS_SYSTEM.translate(failure);
    }

    IOException translate(IOException failure) {
        // the message of a FileSystemException starts with a path, which may contain any text
        String reason = failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
        if (reason == null || failure instanceof DiskFullException) {
            return failure;
        }
        if (matchesMessage(reason, full, FULL)) {
            return new DiskFullException(reason, failure);
        }
        return matchesMessage(reason, noDescriptors, NO_DESCRIPTORS)
                ? new TooManyOpenFilesException(reason, failure)
                : failure;
    }

    private static boolean matchesMessage(String reason, Set<String> messages, List<String> english) {
        String lower = reason.toLowerCase(Locale.ROOT);
        return messages.contains(reason) || english.stream().anyMatch(lower::contains);
    }

    private static byte[] bytes(MemorySegment text) {
        int length = 0;
        while (text.get(ValueLayout.JAVA_BYTE, length) != 0) {
            length++;
        }
        return text.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
    }

    /** The message in each character set that the JDK may have decoded it with. */
    @SuppressWarnings("restricted")
    static Set<String> strerror(int error) {
        try {
            Linker linker = Linker.nativeLinker();
            MethodHandle function = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("strerror"),
                    FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
            MemorySegment text = (MemorySegment) function.invokeExact(error);
            byte[] bytes = bytes(text.reinterpret(MAX_MESSAGE_BYTES));
            Set<String> messages = new HashSet<>();
            for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.ISO_8859_1, System.out.charset())) {
                messages.add(new String(bytes, charset));
            }
            return messages;
        } catch (Throwable unavailable) {
            // native access is denied, or the function does not exist: only the English messages remain
            System.getLogger(SystemErrors.class.getName())
                    .log(System.Logger.Level.DEBUG, "strerror cannot be called", unavailable);
            return Set.of();
        }
    }
}
