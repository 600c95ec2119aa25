package apidrive.directory.files.index.words;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import apidrive.directory.files.index.words.Tokenizer.Token;

/** About 200 characters of a document around the words of a query, on one line. An ellipsis marks each cut. */
public record Passage(List<Part> parts) {
    private static final int LENGTH = 200;
    private static final int LEAD = 40;  // characters before the first match: a phone shows little more
    private static final int MAX_TRIM = 20;  // characters that are given up to cut between two words
    private static final Pattern BLANKS = Pattern.compile("(?U)[\\s\\p{Cc}]+");

    /** A piece of the passage; {@code isMatch} if the query has it. */
    public record Part(String text, boolean isMatch) {
    }

    /**
     * Returns the passage with the most terms; empty unless the text has all of them. Stops reading soon after it
     * has seen each term.
     */
    public static Optional<Passage> find(String text, Terms terms) {
        List<Phrase> phrases = terms.phrases();
        int longest = phrases.stream().mapToInt(phrase -> phrase.tokens().size()).max().orElseThrow();
        Matches matches = new Matches(phrases.size());
        boolean hasCompounds = Compounds.areLikelyIn(text);
        List<Token> recent = new ArrayList<>();
        Tokenizer tokenizer = new Tokenizer(text);
        for (Optional<Token> token = tokenizer.next(); token.isPresent(); token = tokenizer.next()) {
            if (matches.hasAll() && token.get().start() > matches.lastGain + LENGTH) {
                break;
            }
            if (recent.size() == longest) {
                recent.remove(0);
            }
            recent.add(token.get());
            int earliest = Integer.MAX_VALUE;
            for (int phrase = 0; phrase < phrases.size(); phrase++) {
                OptionalInt start = phrases.get(phrase).startIn(recent, hasCompounds);
                if (start.isPresent()) {
                    matches.add(phrase, start.getAsInt());
                    earliest = Math.min(earliest, start.getAsInt());
                }
            }
            if (earliest < Integer.MAX_VALUE) {
                matches.markAndRate(earliest, token.get().end());
            }
        }
        return matches.hasAll() ? Optional.of(cut(text, matches.bestStart, matches.characters)) : Optional.empty();
    }

    private static Passage cut(String text, int firstMatch, BitSet matched) {
        int from = blankNear(text, Math.max(0, firstMatch - LEAD), 1);
        int to = blankNear(text, Math.min(text.length(), from + LENGTH + MAX_TRIM), -1);
        List<Part> parts = new ArrayList<>();
        if (from > 0) {
            parts.add(new Part("…", false));
        }
        for (int start = from; start < to;) {
            int change = matched.get(start) ? matched.nextClearBit(start) : matched.nextSetBit(start);
            int end = change < 0 ? to : Math.min(change, to);
            parts.add(new Part(BLANKS.matcher(text.substring(start, end)).replaceAll(" "), matched.get(start)));
            start = end;
        }
        if (to < text.length()) {
            parts.add(new Part(" …", false));
        }
        return new Passage(parts);
    }

    /** Returns the index of the next blank or end of the text in this direction, if there is one nearby. */
    private static int blankNear(String text, int index, int direction) {
        return IntStream.range(0, MAX_TRIM).map(step -> index + direction * step)
                .filter(at -> at == 0 || at == text.length() || Character.isWhitespace(text.charAt(at))).findFirst()
                .orElse(Tokenizer.boundary(text, index));
    }

    /** The matches so far, and the place where the most different phrases fit into one passage. */
    private static final class Matches {
        private final BitSet characters = new BitSet();
        private final Map<Integer, Integer> lastStartOfPhrase = new HashMap<>();
        private final int phrases;
        private int bestCount;
        private int bestStart;
        private int lastGain;  // where a phrase was first found, or the best place improved

        Matches(int phrases) {
            this.phrases = phrases;
        }

        void add(int phrase, int start) {
            if (lastStartOfPhrase.put(phrase, start) == null) {
                lastGain = start;
            }
        }

        /** Reads all phrases, so call it only once for those that end at the same token. */
        void markAndRate(int start, int end) {
            characters.set(start, end);
            int count = 0;
            int first = start;
            for (int other : lastStartOfPhrase.values()) {
                if (other >= Math.min(start, end - LENGTH + LEAD)) {
                    count++;
                    first = Math.min(first, other);
                }
            }
            if (count > bestCount) {
                bestCount = count;
                bestStart = first;
                lastGain = start;
            }
        }

        boolean hasAll() {
            return lastStartOfPhrase.size() == phrases;
        }
    }
}
