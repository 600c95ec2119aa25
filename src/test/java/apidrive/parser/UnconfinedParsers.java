package apidrive.parser;

/** Creates parsers as on a machine without bubblewrap. */
public final class UnconfinedParsers {
    private UnconfinedParsers() {
    }

    public static Parsers create() {
        return new Parsers(ParserLimits.DEFAULT, false, 0);
    }
}
