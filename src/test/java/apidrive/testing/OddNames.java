package apidrive.testing;

import java.util.List;

/** Names that a Linux file system can store, and that URLs, XML, headers or terminals treat specially. */
public final class OddNames {
    public static final List<String> ALL = List.of("a\\b", "..\\..\\up\\", "Icon\r", "two\nlines\tand a tab",
            "\u0001\u001b[2J\u007f\u009b", "\uffff" + Character.toString(Character.MAX_CODE_POINT), " ", " a. ",
            "100%25;<&>+?#", "e\u0301", "\u00e9", "\u4e2d".repeat(85));

    private OddNames() {
    }
}
