package io.jofka.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/** Reads small text files as editors save them, and explains why a file cannot be used. */
public final class TextFiles {
    private static final int MAX_BYTES = 256 << 20;

    private TextFiles() {}

    /**
     * Reads UTF-8, or UTF-16 with a byte order mark.
     *
     * @throws IOException with a message that names the file and the cause
     */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES);
            if (bytes.length == MAX_BYTES) {
                throw new IOException("it is too large");
            }
            return decode(bytes);
        } catch (IOException e) {
            throw new IOException(file + ": " + reason(e), e);
        }
    }

    /** The text without its byte order mark. */
    public static String decode(byte[] bytes) throws IOException {
        BOMInputStream in = withoutMark(new ByteArrayInputStream(bytes));
        Charset charset = Charset.forName(Objects.requireNonNullElse(in.getBOMCharsetName(), "UTF-8"));
        ByteBuffer content = ByteBuffer.wrap(in.readAllBytes());
        CharBuffer chars = CharBuffer.allocate(bytes.length);
        boolean isValid = !charset.newDecoder().decode(content, chars, true).isError();
        String text = chars.flip().toString();
        if (text.indexOf(0) >= 0) {
            throw new IOException("it is binary, or UTF-16 without a byte order mark; save it as UTF-8");
        } else if (!isValid) {
            throw new IOException(
                    "line " + text.split("\n", -1).length + " is not " + charset + "; save the file as UTF-8");
        }
        return text;
    }

    /** Reads the byte order mark of UTF-8 or UTF-16, if there is one. */
    // only nodes call it from outside; an application of the SDK may bring a Commons IO that has no builder
    @SuppressWarnings({"exports", "deprecation"})
    public static BOMInputStream withoutMark(InputStream in) throws IOException {
        return new BOMInputStream(in, ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE);
    }

    /** What is wrong with a file, without its name. Many exceptions of the JDK have only the name as their message. */
    public static String reason(IOException failure) {
        if (failure instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        if (failure instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (failure instanceof FileAlreadyExistsException) {
            return "it exists and is not a folder";
        }
        if (failure instanceof NotDirectoryException) {
            return "it is not a folder";
        }
        if (failure instanceof DirectoryNotEmptyException) {
            return "the folder is not empty";
        }
        return failure instanceof FileSystemException other && other.getReason() != null
                ? other.getReason().toLowerCase(Locale.ROOT)
                : Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    }

    /** The file, if the exception names one, and what is wrong with it. */
    public static String describe(IOException failure) {
        return (failure instanceof FileSystemException named ? named.getFile() + ": " : "") + reason(failure);
    }
}
