package io.jofka.node.records.search;

import io.jofka.node.rest.data.json.TextValues;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Finds a text whatever its case, its escapes and the way its accents are encoded. */
final class CaseInsensitiveText {
    /** The lower case of the Turkish capital I with a dot. */
    private static final String DOTTED_I = "i\u0307";

    private final String text;
    private final String folded;

    CaseInsensitiveText(String text) {
        this.text = text;
        this.folded = fold(text);
    }

    /** Folds to upper case, because the lower case of the Greek sigma depends on its position in the word. */
    private static String fold(String text) {
        return TextValues.toNfc(
                text.toLowerCase(Locale.ROOT).replace(DOTTED_I, "i").toUpperCase(Locale.ROOT));
    }

    boolean isIn(String other) {
        return other.contains(text) || fold(other).contains(folded);
    }

    /** Binary data also matches its whole base64, which is how reads show it. */
    boolean isIn(@Nullable ByteBuffer data) {
        if (data == null) {
            return false;
        }
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        String stored = new String(bytes, StandardCharsets.UTF_8);
        return isIn(stored)
                || TextValues.matchesExpanded(
                        ByteBuffer.wrap(bytes), resolved -> !resolved.equals(stored) && isIn(resolved))
                || (bytes.length < text.length()
                        && Base64.getEncoder().encodeToString(bytes).equals(text));
    }
}
