package io.jofka.node.metadata.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks the values of a configuration key. Pure. */
public sealed interface ConfigCheck {
    /** What is wrong with the value, as a sentence without the key's name; empty if it is valid. */
    Optional<String> problem(String value);

    /** Describes the valid values. */
    String range();

    private static Optional<String> require(boolean valid, String range, String value) {
        return valid ? Optional.empty() : Optional.of("must be " + range + ", not '" + QuotedText.of(value) + "'");
    }

    /** An integer between two bounds, both inclusive. */
    record IntegerRange(long min, long max) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            try {
                long number = Long.parseLong(value.strip());
                if (number >= min && number <= max) {
                    return Optional.empty();
                }
            } catch (NumberFormatException e) {
                return Optional.of("must be a whole number, not '" + QuotedText.of(value) + "'");
            }
            return Optional.of("must be " + range() + ", not " + QuotedText.of(value));
        }

        @Override
        public String range() {
            if (max < Long.MAX_VALUE) {
                return "between " + min + " and " + max;
            }
            return min == Long.MIN_VALUE ? "any number" : "at least " + min;
        }
    }

    /** Either -1 or an integer between two bounds, both inclusive. */
    record IntegerRangeOrMinusOne(long min, long max) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            return value.strip().equals("-1") ? Optional.empty() : new IntegerRange(min, max).problem(value);
        }

        @Override
        public String range() {
            return "-1 or " + new IntegerRange(min, max).range();
        }
    }

    /** A finite number between two bounds, both inclusive. */
    record DoubleRange(double min, double max) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            try {
                double number = Double.parseDouble(value.strip());
                if (number >= min && number <= max) {
                    return Optional.empty();
                }
            } catch (NumberFormatException e) {
                return Optional.of("must be a number, not '" + QuotedText.of(value) + "'");
            }
            return Optional.of("must be " + range() + ", not " + QuotedText.of(value));
        }

        @Override
        public String range() {
            return "between " + min + " and " + max;
        }
    }

    /** One of several words. */
    record OneOf(List<String> words) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            return require(words.contains(value.strip()), range(), value);
        }

        @Override
        public String range() {
            return "one of " + String.join(", ", words);
        }
    }

    /** {@code true} or {@code false}, ignoring case. */
    record Flag() implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            String word = value.strip();
            return require(word.equalsIgnoreCase("true") || word.equalsIgnoreCase("false"), range(), value);
        }

        @Override
        public String range() {
            return "true or false";
        }
    }

    /** A comma-separated list of allowed words; may be empty. */
    record ListOf(List<String> words) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            return require(words.containsAll(ConfigLists.split(value)), range(), value);
        }

        @Override
        public String range() {
            return "a list of " + String.join(", ", words);
        }
    }

    /** {@code *}, or a list of {@code partition:node}; may be empty. */
    record ReplicaList() implements ConfigCheck {
        private static final Pattern REPLICA = Pattern.compile("[0-9]{1,9}:[0-9]{1,9}");

        @Override
        public Optional<String> problem(String value) {
            List<String> replicas = ConfigLists.split(value);
            boolean all = replicas.equals(List.of("*"));
            boolean each = replicas.stream()
                    .allMatch(replica ->
                            replica.isEmpty() || REPLICA.matcher(replica).matches());
            return require(all || each, range(), value);
        }

        @Override
        public String range() {
            return "'*' or a list of partition:node";
        }
    }

    /** Any text. */
    record Any(String range) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            return Optional.empty();
        }
    }

    /** Values that match a regular expression as a whole. */
    record Matching(Pattern pattern, String range) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            return require(pattern.matcher(value.strip()).matches(), range(), value);
        }
    }

    /** A comma-separated list of {@code word=pattern}; may be empty. */
    record Matchers(List<String> words) implements ConfigCheck {
        @Override
        public Optional<String> problem(String value) {
            for (String matcher : ConfigLists.split(value)) {
                int at = matcher.indexOf('=');
                if (at < 0 || !words.contains(matcher.substring(0, at).strip())) {
                    return Optional.of("must be " + range() + ", not '" + QuotedText.of(value) + "'");
                }
                try {
                    Pattern.compile(matcher.substring(at + 1));
                } catch (PatternSyntaxException e) {
                    return Optional.of("contains '" + QuotedText.of(matcher) + "', which is not a regular expression");
                }
            }
            return Optional.empty();
        }

        @Override
        public String range() {
            return "a list of name=pattern with the names " + String.join(", ", words);
        }
    }
}
