package io.jofka.node.registry.protobuf;

import static io.jofka.node.registry.format.ParsedSchema.MAX_DEPTH;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import com.squareup.wire.schema.Location;
import com.squareup.wire.schema.internal.parser.ProtoFileElement;
import com.squareup.wire.schema.internal.parser.ProtoParser;
import io.jofka.node.registry.format.InvalidSchema;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prepares text for Wire's parser, which has no limits, needs quadratic time for comments and for top-level declarations,
 * and reads some literals differently from protoc. Afterwards, each character of a string literal is one byte.
 */
final class ProtoText {
    private static final int MAX_TOP_LEVEL = 5_000;
    private static final Pattern WORD = Pattern.compile("[\\d.]++[eE][+-]\\d++|[\\w.]++");
    private static final Pattern OCTAL_OR_HEX = Pattern.compile("0[0-7]+|0[xX]\\p{XDigit}+");
    private static final Pattern UNICODE =
            Pattern.compile("(?:\\\\u\\p{XDigit}{4})++|\\\\U00(?:0\\p{XDigit}|10)\\p{XDigit}{4}");
    private static final Pattern EXTEND = Pattern.compile("\\s++[\\w.]++\\s*+\\{");

    private final String text;
    private final StringBuilder out;
    private int at;
    private int depth;
    private int topLevel;
    private int extendDepth = -1;

    private ProtoText(String text) {
        this.text = text;
        out = new StringBuilder(text.length());
    }

    /** Gives the descriptor its edition, which the syntax tree cannot hold. */
    static ProtoFileElement parse(String text, FileDescriptorProto.Builder file) {
        String prepared = new ProtoText(text).prepare();
        ProtoEditions.of(prepared)
                .ifPresent(edition -> file.setSyntax("editions").setEdition(edition));
        try {
            return ProtoParser.Companion.parse(
                    Location.get("schema"), file.hasEdition() ? ProtoEditions.asProto3(prepared) : prepared);
        } catch (RuntimeException e) {
            throw new InvalidSchema(
                    String.valueOf(e.getMessage()).replaceAll("schema:(\\d+):(\\d+)", "line $1, column $2"));
        } catch (StackOverflowError e) { // the parts of an option's name nest without brackets
            throw new InvalidSchema("An option is nested more than 100 levels deep.");
        }
    }

    private String prepare() {
        Matcher word = WORD.matcher(text);
        while (at < text.length()) {
            char c = text.charAt(at);
            if (text.startsWith("//", at)) {
                int end = text.indexOf('\n', at);
                blank(end < 0 ? text.length() : end);
            } else if (text.startsWith("/*", at)) {
                int end = text.indexOf("*/", at + 2);
                require(end >= 0, "the comment is not closed");
                blank(end + 2);
            } else if (c == '"' || c == '\'') {
                string(c);
            } else if (Character.isWhitespace(c)) {
                blank(at + 1);
            } else if (word.region(at, text.length()).lookingAt()) {
                word(word.group());
            } else {
                punctuation(c);
            }
        }
        return out.toString();
    }

    private void blank(int end) {
        for (; at < end; at++) {
            out.append(text.charAt(at) == '\n' ? '\n' : ' ');
        }
    }

    private void word(String word) {
        require(word.length() <= DeclarationBudget.MAX_NAME + 1, "a name or number is longer than 1,024 characters");
        at += word.length();
        if (word.equals("extend")
                && EXTEND.matcher(text).region(at, text.length()).lookingAt()) {
            extendDepth = depth + 1;
        }
        if (word.charAt(0) == '0' && OCTAL_OR_HEX.matcher(word).matches()) {
            out.append(
                    Character.isDigit(word.charAt(1))
                            ? new BigInteger(word, 8)
                            : new BigInteger(word.substring(2), 16));
        } else {
            out.append(word.replace('+', '0'));
        }
    }

    private void punctuation(char c) {
        if (c == '{' || c == '[' || c == '<') {
            require(c != '{' || depth != extendDepth, "an extension cannot be a group; use a message"); // Wire drops it
            require(depth > 0 || ++topLevel <= MAX_TOP_LEVEL, "the file has more than 5,000 top-level declarations");
            require(++depth <= MAX_DEPTH, "the schema is nested more than 100 levels deep");
        } else if ((c == '}' || c == ']' || c == '>') && --depth < extendDepth) {
            extendDepth = -1;
        }
        out.append(text.charAt(at++));
    }

    private void string(char quote) {
        out.append(text.charAt(at++));
        Matcher unicode = UNICODE.matcher(text);
        while (true) {
            require(at + 1 < text.length() && text.charAt(at) != '\n', "the string or its statement is not closed");
            int c = text.codePointAt(at);
            if (c == '\\' && unicode.region(at, text.length()).lookingAt()) {
                var characters = new StringBuilder();
                int step = text.charAt(at + 1) == 'u' ? 6 : 10;
                for (; at < unicode.end(); at += step) {
                    characters.appendCodePoint(Integer.parseInt(text, at + 2, at + step, 16));
                }
                out.append(TextFormat.escapeBytes(characters.toString().getBytes(UTF_8)));
            } else if (c == '\\') {
                require("abfnrtvxX01234567?\\'\"".indexOf(text.charAt(at + 1)) >= 0, "the escape sequence is invalid");
                out.append(text, at, at + 2);
                at += 2;
            } else if (c >= 0x80) {
                out.append(new String(Character.toString(c).getBytes(UTF_8), ISO_8859_1));
                at += Character.charCount(c);
            } else {
                out.append(text.charAt(at++));
                if (c == quote) {
                    return;
                }
            }
        }
    }

    private void require(boolean condition, String rule) {
        if (!condition) {
            long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
            throw new InvalidSchema("Syntax error in line " + line + ": " + rule);
        }
    }
}
