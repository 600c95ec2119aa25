package apidrive.directory.files.index.words;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.directory.files.index.words.Tokenizer.Token;

/**
 * One or more tokens that a document must have in a row.
 *
 * @param isPrefix whether the last word may go on, so that {@code invoice} finds {@code invoices}
 */
record Phrase(List<Token> tokens, boolean isPrefix) {
    private static final int MIN_PREFIX = 3;  // characters; fewer would match a large part of the index

    /** Returns the phrase of one term of a query; empty if the term has no letter or digit. */
    static Optional<Phrase> of(String term, boolean isQuoted) {
        List<Token> tokens = Tokenizer.tokens(term);
        return tokens.isEmpty() ? Optional.empty() : Optional.of(
                new Phrase(tokens, !isQuoted && tokens.getLast().text().length() >= MIN_PREFIX));
    }

    List<List<String>> words() {
        return tokens.stream().map(Token::spellings).toList();
    }

    /** Only one word without quotes also matches the end of {@link Compounds}. */
    boolean mayBeLastPart() {
        return isPrefix && tokens.size() == 1;
    }

    /** If the last tokens of {@code read} are this phrase, returns the index in the text at which it starts. */
    OptionalInt startIn(List<Token> read, boolean hasCompounds) {
        int first = read.size() - tokens.size();
        if (first < 0) {
            return OptionalInt.empty();
        }
        for (int i = tokens.size() - 1; i >= 0; i--) {
            if (!matches(read.get(first + i), i, hasCompounds && mayBeLastPart())) {
                return OptionalInt.empty();
            }
        }
        return OptionalInt.of(read.get(first).start());
    }

    private boolean matches(Token token, int index, boolean mayBeLastPart) {
        boolean mayGoOn = isPrefix && index == tokens.size() - 1;
        return tokens.get(index).spellings().stream().anyMatch(wanted -> token.spellings().stream()
                .anyMatch(found -> (mayGoOn ? found.startsWith(wanted) : found.equals(wanted))
                        || mayBeLastPart && Compounds.endsIn(found, wanted)));
    }
}
