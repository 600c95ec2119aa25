package apidrive.directory.files.index.words;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.name.FileName;

/**
 * The text of a query: terms between blanks, which must all match, in any order. Immutable.
 *
 * <p>A term with {@code *} is a pattern for the whole name. Any other term matches a part of a name, or words in a
 * document. In names, {@code ?} stands for any one character. Between double quotes, blanks and wildcards are text.
 */
public final class Terms {
    private static final int MAX_LENGTH = 255;
    private static final int CLOSE_WORDS = 3;
    /** Phones replace straight quotes with typographic ones. The closing quote may be missing while a person types. */
    private static final Pattern TERM = Pattern.compile("(?U)[\"“„]([^\"“”]*)[\"“”]?|\\S+");

    private record Term(String text, boolean isQuoted) {
        boolean isPattern() {
            return !isQuoted && text.contains("*");
        }

        List<String> likes() {
            return Spelling.all(text).stream().map(spelling -> spelling.replaceAll("[%_\\\\]", "\\\\$0"))
                    .map(literal -> isQuoted ? literal : literal.replace('*', '%').replace('?', '_'))
                    .map(like -> isPattern() ? like : "%" + like + "%").toList();
        }
    }

    private final List<Term> terms;
    private final List<Phrase> phrases;

    private Terms(List<Term> terms) {
        this.terms = terms;
        Set<Object> seen = new HashSet<>();  // a word has many spellings, and each phrase is compared with each token
        this.phrases = terms.stream().filter(term -> !term.isPattern())
                .flatMap(term -> Phrase.of(term.text(), term.isQuoted()).stream())
                .filter(phrase -> seen.add(List.of(phrase.isPrefix(), phrase.words()))).toList();
    }

    /** Reads a query of 0 to 255 characters. Throws MALFORMED. */
    public static Terms parse(String query) {
        if (query.length() > MAX_LENGTH) {
            throw MALFORMED.because("the text to search for must have at most " + MAX_LENGTH + " characters");
        }
        FileName.requireCharacters(query);
        return new Terms(TERM.matcher(query).results()
                .map(found -> found.group(1) == null ? new Term(found.group(), false) : new Term(found.group(1), true))
                .distinct().toList());
    }

    public boolean isEmpty() {
        return terms.isEmpty();
    }

    /** Whether there is a word to look for in documents. */
    public boolean hasWords() {
        return !phrases.isEmpty();
    }

    /** Returns for each term the LIKE patterns of its {@linkplain Spelling#all spellings}. */
    public List<List<String>> likeAllTerms() {
        return terms.stream().map(Term::likes).toList();
    }

    /** Returns the LIKE patterns of the terms with {@code *}, which also the name of a matching document must fit. */
    public List<List<String>> likePatternTerms() {
        return terms.stream().filter(Term::isPattern).map(Term::likes).toList();
    }

    /** Returns the words of each term that is no pattern, as {@link Tokenizer#betweenBlanks} writes them. */
    public List<String> words() {
        return terms.stream().filter(term -> !term.isPattern()).map(term -> Tokenizer.betweenBlanks(term.text()))
                .filter(words -> !words.isBlank()).toList();
    }

    /** Returns a {@code tsquery} for documents with all words. */
    public String allWordsQuery() {
        return phrases.stream().flatMap(phrase -> Lexemes.operandsWithCompounds(phrase).stream()).distinct()
                .collect(Collectors.joining(" & "));
    }

    /**
     * Returns a {@code tsquery} that ranks documents by how close the first three words are. PostgreSQL compares all
     * pairs, and cannot be cancelled meanwhile: with 75 words, one document can take a minute.
     */
    public String closeWordsQuery() {
        return tsquery(" & ", CLOSE_WORDS);
    }

    /** Returns a {@code tsquery} that ranks documents by their words. The end of a compound counts nothing. */
    public String anyWordQuery() {
        return tsquery(" | ", Integer.MAX_VALUE);
    }

    /**
     * Returns a {@code tsquery} for documents that have the words of each phrase in a row; empty if each is one word.
     * It also matches all long documents, for which only {@link Passage#find} can decide.
     */
    public Optional<String> phrasesQuery() {
        return phrases.stream().map(Lexemes::operands).filter(operands -> operands.size() > 1)
                .map(operands -> String.join(" <-> ", operands)).reduce((left, right) -> left + " & " + right)
                .map(all -> all + " | " + Lexemes.LACKS_POSITIONS);
    }

    List<Phrase> phrases() {
        return phrases;
    }

    private String tsquery(String operator, int maxWords) {
        return phrases.stream().flatMap(phrase -> Lexemes.operands(phrase).stream()).distinct().limit(maxWords)
                .collect(Collectors.joining(operator));
    }
}
