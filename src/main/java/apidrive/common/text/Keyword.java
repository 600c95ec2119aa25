package apidrive.common.text;

import java.util.Optional;
import java.util.stream.Stream;

/** A constant of an enum that the API and the database write as text: {@code USED_UP} is {@code used-up}. */
public interface Keyword {
    /** The name of the constant in Java. */
    String name();

    /** The name in lower case, with hyphens. */
    default String text() {
        return LowerCase.of(name()).replace('_', '-');
    }

    /** Returns the one of {@code values} that has exactly this {@link #text}. */
    static <K extends Keyword> Optional<K> find(K[] values, String text) {
        return Stream.of(values).filter(value -> value.text().equals(text)).findFirst();
    }
}
