package apidrive.testing;

import java.util.List;

/** A width in CSS pixels and a colour scheme, light or dark, in which tests check a page. */
public record Screen(int width, String scheme) {
    private static final List<Screen> ALL = List.of(new Screen(1280, "light"), new Screen(320, "dark"),
            new Screen(1280, "dark"), new Screen(320, "light"), new Screen(390, "light"));

    /** Returns a light desktop and a small, dark phone; in a {@linkplain Rounds thorough} run, further screens. */
    public static List<Screen> toCheck() {
        return ALL.subList(0, Rounds.of(2, ALL.size()));
    }

    /** For the names of screenshots, such as {@code dark-320}. */
    @Override
    public String toString() {
        return scheme + "-" + width;
    }
}
