package apidrive.directory.base.right;

import static apidrive.common.problem.Problem.MALFORMED;

import apidrive.common.text.Keyword;

/** Something that a subject may do with a file or folder. */
public enum Right implements Keyword {
    /** See names, sizes, hashes and times. */
    SEE,
    /** Read the bytes. */
    READ,
    /** Add files and folders to a folder. */
    ADD,
    /** Write new versions, and rename. */
    CHANGE,
    DELETE;

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static Right parse(String text) {
        return Keyword.find(values(), text)
                .orElseThrow(() -> MALFORMED.because("the rights are see, read, add, change and delete"));
    }
}
