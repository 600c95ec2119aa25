package apidrive.bench;

import java.util.List;

/** A part of the report. */
public interface Section {
    /** Returns the names of its benchmarks, as {@code section: what}; {@code --only} selects among them. */
    List<String> names();

    /** Runs the selected benchmarks and returns the results as Markdown. */
    String measure() throws Exception;
}
