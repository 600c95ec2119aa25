package apidrive.api.pages;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import apidrive.api.pages.Section.Passage;

/**
 * Finds the sections of the documentation that contain all words of a query. The text is below one megabyte, so each
 * search reads all of it. Thread-safe.
 */
final class DocumentationSearch {
    private static final int MAX_WORDS = 8;
    private static final int MIN_STEM = 4;
    private static final Set<String> FILLERS = Set.of("a", "an", "and", "are", "can", "do", "does", "for", "how", "i",
            "in", "is", "it", "my", "of", "on", "the", "to", "what", "where", "why", "with");
    private static final Pattern ENDING = Pattern.compile("(?<=\\p{L}{" + MIN_STEM + "})(ing|ies|ed|es|e|s|y)$");
    /** What a word adds to the score if it is in the heading, or in the page's title; a passage adds at most 1. */
    private static final double IN_HEADING = 4;
    private static final double IN_TITLE = 2;
    /** How many times the best passage counts in a section that defines what the query names. */
    private static final double DEFINITION = 2;
    /** The first pages of the index are those for people, and score higher by up to this fraction. */
    private static final double FIRST_PAGE = 0.5;
    private static final List<Section> SECTIONS = Section.readAll();

    /** A section, with the passage that matches the query best; empty text if it has no passage. */
    record Hit(Section section, String passage, double score) {
    }

    /** A stem weighs the more, the fewer sections have it (inverse document frequency). */
    private record Word(String stem, double weight) {
        static Word of(String stem) {
            long sections = SECTIONS.stream().filter(section -> score(section, stem) > 0).count();
            return new Word(stem, Math.log1p(SECTIONS.size() / (sections + 1.0)));
        }
    }

    private DocumentationSearch() {
    }

    /**
     * Returns the beginnings of words that a query asks for, in lower case. "Sharing" gives "shar", which also finds
     * "share". Words such as "how" count only if the query has no others.
     */
    static List<String> stems(String query) {
        List<String> words = Arrays.stream(Passage.of(query).words().split(" ")).filter(word -> !word.isEmpty())
                .toList();
        boolean hasOthers = !FILLERS.containsAll(words);
        return words.stream().filter(word -> !(hasOthers && FILLERS.contains(word)))
                .map(word -> ENDING.matcher(word).replaceFirst("")).distinct().limit(MAX_WORDS).toList();
    }

    /** Returns the sections that have all these {@link #stems}, the best first. */
    static List<Hit> find(List<String> stems) {
        List<Word> words = stems.stream().map(Word::of).toList();
        List<Hit> hits = new ArrayList<>();
        for (int i = 0; i < SECTIONS.size(); i++) {
            Section section = SECTIONS.get(i);
            if (!stems.isEmpty() && stems.stream().allMatch(stem -> score(section, stem) > 0)) {
                hits.add(hit(section, words, 1 + FIRST_PAGE * (1 - (double) i / SECTIONS.size())));
            }
        }
        hits.sort(Comparator.comparingDouble(Hit::score).reversed());
        return hits;
    }

    private static Hit hit(Section section, List<Word> words, double factor) {
        Passage best = section.passages().stream().max(Comparator.comparingDouble(passage -> weight(passage, words)))
                .orElse(Passage.of(""));
        double score = words.stream().mapToDouble(word -> word.weight() * score(section, word.stem())).sum();
        boolean isDefinition = section.passages().stream().anyMatch(passage -> defines(passage, words));
        return new Hit(section, best.text(), factor * (score + weight(best, words) * (isDefinition ? DEFINITION : 1)));
    }

    /** A passage that begins with a name of several words, such as the row of a setting, usually defines it. */
    private static boolean defines(Passage passage, List<Word> words) {
        String[] first = passage.words().strip().split(" ", words.size() + 1);
        return words.size() > 1 && first.length >= words.size()
                && IntStream.range(0, words.size()).allMatch(i -> first[i].startsWith(words.get(i).stem()));
    }

    private static double score(Section section, String stem) {
        long passages = section.passages().stream().filter(passage -> passage.hasWordThatBegins(stem)).count();
        return (section.heading().hasWordThatBegins(stem) ? IN_HEADING : 0)
                + (section.title().hasWordThatBegins(stem) ? IN_TITLE : 0) + passages / (passages + 1.0);
    }

    private static double weight(Passage passage, List<Word> words) {
        return words.stream().filter(word -> passage.hasWordThatBegins(word.stem())).mapToDouble(Word::weight).sum();
    }
}
