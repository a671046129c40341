package io.jofka.node.scenario;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One line of a scenario: {@code verb subject key=value ...}. Every option has to be read, or it is a mistake. */
public final class ScenarioCommand {
    private final String verb;
    private final String subject;
    private final Map<String, String> unread = new LinkedHashMap<>();

    private ScenarioCommand(String verb, String subject) {
        this.verb = verb;
        this.subject = subject;
    }

    static ScenarioCommand parse(String line) {
        List<String> words = Arrays.asList(line.strip().split(" +"));
        boolean hasSubject = words.size() > 1 && !words.get(1).contains("=");
        ScenarioCommand command = new ScenarioCommand(words.getFirst(), hasSubject ? words.get(1) : "");
        for (String word : words.subList(hasSubject ? 2 : 1, words.size())) {
            String[] option = word.split("=", 2);
            if (option.length != 2 || command.unread.put(option[0], option[1]) != null) {
                throw new IllegalArgumentException("expected key=value once, not \"" + word + "\"");
            }
        }
        return command;
    }

    public String verb() {
        return verb;
    }

    public String subject() {
        return subject;
    }

    public boolean has(String key) {
        return unread.containsKey(key);
    }

    public String text(String key, String otherwise) {
        @Nullable String value = unread.remove(key);
        return value == null ? otherwise : value;
    }

    public int number(String key, int otherwise) {
        return Integer.parseInt(text(key, "" + otherwise));
    }

    /** Names with commas between them; {@code none} is the empty list. */
    public List<String> names(String key, String otherwise) {
        return names(text(key, otherwise));
    }

    public static List<String> names(String text) {
        return text.equals("none") ? List.of() : List.of(text.split(","));
    }

    /** All options that were not read by name. */
    public Map<String, String> rest() {
        Map<String, String> rest = new LinkedHashMap<>(unread);
        unread.clear();
        return rest;
    }

    public Duration time(String key, String otherwise) {
        return time(text(key, otherwise));
    }

    /** A time such as {@code 100ms}, {@code 45s} or {@code 7d}. */
    public static Duration time(String text) {
        return text.endsWith("d")
                ? Duration.parse("P" + text)
                : text.endsWith("ms")
                        ? Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)))
                        : Duration.parse("PT" + text);
    }

    /** The time as a scenario writes it. */
    public static String text(long ms) {
        return ms < 1_000
                ? ms + "ms"
                : Duration.ofMillis(ms).toString().substring(2).toLowerCase(Locale.ROOT);
    }

    void requireAllRead() {
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException("unknown options " + unread.keySet());
        }
    }
}
