package apidrive.directory.files.index.words;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.directory.files.index.words.Tokenizer.Token;

/**
 * Writes the values of PostgreSQL's text search (its manual, §8.11). A word is one lexeme. A character of an unspaced
 * script is joined with the next one, because such pairs are about as selective as words.
 */
public final class Lexemes {
    /** The operand for a vector that lacks some positions, because its text is long. No word has this lexeme. */
    static final String LACKS_POSITIONS = "'~'";

    private static final int MAX_BYTES = 1_000_000;  // of lexemes and positions; PostgreSQL refuses 1 MiB
    private static final int MAX_LEXEME_BYTES = 2_000;  // PostgreSQL refuses 2 KiB
    private static final int LAST_POSITION = 16_383;  // PostgreSQL's limit
    private static final int MAX_POSITIONS = 255;  // of one lexeme; PostgreSQL's limit
    private static final int POSITION_BYTES = 2;
    private static final int COUNT_BYTES = 3;  // the number of a lexeme's positions, and its padding

    private final Map<String, int[]> positions = new HashMap<>();
    private int position;
    private int bytes;
    private boolean lacksPositions;

    private Lexemes() {
    }

    /** Returns a {@code tsvector}. It leaves out the end of a text with more than about 70,000 different words. */
    public static String vector(String text) {
        Lexemes lexemes = new Lexemes();
        Tokenizer tokenizer = new Tokenizer(text);
        Optional<Token> token = tokenizer.next();
        while (token.isPresent() && lexemes.bytes < MAX_BYTES) {
            Optional<Token> next = tokenizer.next();
            lexemes.position = Math.min(lexemes.position + 1, LAST_POSITION);
            lexemes(token.get(), next).forEach(lexemes::add);
            token = next;
        }
        return lexemes.toVector() + (Compounds.areLikelyIn(text) ? lexemes.endsOfWords() : "");
    }

    /** Returns operands of a {@code tsquery}. Each text that contains the phrase has them in a row. */
    static List<String> operands(Phrase phrase) {
        List<Token> tokens = phrase.tokens();
        List<String> operands = new ArrayList<>();
        for (int i = 0; i < tokens.size() - 1; i++) {
            operands.add(anyOf(lexemes(tokens.get(i), Optional.of(tokens.get(i + 1))).stream(), false));
        }
        Token last = tokens.getLast();
        boolean isInPair = last.isUnspaced() && tokens.size() > 1 && tokens.get(tokens.size() - 2).isUnspaced();
        if (!isInPair) {
            operands.add(anyOf(last.spellings().stream(), phrase.isPrefix() || last.isUnspaced()));
        }
        return operands;
    }

    /** Returns the operands of a phrase, which also match the ends of {@link Compounds} where the phrase does. */
    static List<String> operandsWithCompounds(Phrase phrase) {
        return !phrase.mayBeLastPart() ? operands(phrase) : List.of(anyOf(phrase.words().getFirst().stream()
                .flatMap(word -> Stream.concat(Stream.of(word), Compounds.prefixes(word))), true));
    }

    private static String anyOf(Stream<String> lexemes, boolean arePrefixes) {
        return lexemes.map(lexeme -> quoted(lexeme) + (arePrefixes ? ":*" : "")).collect(joining(" | ", "(", ")"));
    }

    private static List<String> lexemes(Token token, Optional<Token> next) {
        return token.isUnspaced() ? List.of(token.text() + next.filter(Token::isUnspaced).map(Token::text).orElse(""))
                : token.spellings();
    }

    private void add(String lexeme) {
        int[] earlier = positions.get(lexeme);
        if (earlier == null) {
            bytes += lexeme.getBytes(UTF_8).length + COUNT_BYTES + POSITION_BYTES;
            positions.put(lexeme, new int[] {position});
        } else if (earlier.length < MAX_POSITIONS && position < LAST_POSITION) {
            int[] all = Arrays.copyOf(earlier, earlier.length + 1);
            all[earlier.length] = position;
            bytes += POSITION_BYTES;
            positions.put(lexeme, all);
        } else {
            lacksPositions = true;
        }
    }

    /** They have no positions, and get only the room that the words leave. */
    private String endsOfWords() {
        return positions.keySet().stream().flatMap(word -> Compounds.lexeme(word).stream())
                .takeWhile(end -> (bytes += end.length()) < MAX_BYTES)
                .map(end -> " " + quoted(end)).collect(joining());
    }

    private String toVector() {
        StringBuilder vector = new StringBuilder(lacksPositions || position == LAST_POSITION ? LACKS_POSITIONS : "");
        positions.forEach((lexeme, places) -> {
            vector.append(' ').append(quoted(lexeme));
            for (int i = 0; i < places.length; i++) {
                vector.append(i == 0 ? ':' : ',').append(places[i]);
            }
        });
        return vector.toString();
    }

    /** Normalizing can make a word too long for PostgreSQL. All such words share one lexeme. */
    private static String quoted(String lexeme) {
        return lexeme.getBytes(UTF_8).length > MAX_LEXEME_BYTES ? "'-'"
                : "'" + lexeme.replace("\\", "\\\\").replace("'", "''") + "'";
    }
}
