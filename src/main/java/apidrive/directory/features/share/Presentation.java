package apidrive.directory.features.share;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;

import apidrive.common.xml.XmlElement;

/**
 * What a share shows besides its files. None of it changes a right.
 *
 * @param note          for the recipients; up to 1,000 characters, empty for none
 * @param label         tells links apart, and is not shown to their visitors; up to 255 characters, empty for none
 * @param hidesDownload whether the page of a link has no download buttons. A preview needs the bytes, so this does not
 *                      prevent copying
 */
public record Presentation(String note, String label, boolean hidesDownload) {
    public static final Presentation NONE = new Presentation("", "", false);

    public static final int MAX_NOTE = 1_000;
    public static final int MAX_LABEL = 255;  // as in the sync apps

    /** The fields that a client has sent; an empty one stays as it is. */
    public record Edit(Optional<String> note, Optional<String> label, Optional<Boolean> hidesDownload) {
    }

    /** Returns this with the fields that {@code edit} has. Throws MALFORMED. */
    public Presentation with(Edit edit) {
        return new Presentation(edit.note().map(text -> checked("note", text, MAX_NOTE)).orElse(note),
                edit.label().map(text -> checked("label", text, MAX_LABEL)).orElse(label),
                edit.hidesDownload().orElse(hidesDownload));
    }

    /** Throws MALFORMED unless a share of this kind can have it. */
    void requireFits(boolean isLink, Optional<Integer> maxDownloads) {
        if (!isLink && (hidesDownload || !label.isEmpty())) {
            throw MALFORMED.because("only a link can have a label or hide the download button");
        }
        if (hidesDownload && maxDownloads.isPresent()) {
            throw MALFORMED.because("a link with a download limit has no previews, so it needs its download button");
        }
    }

    private static String checked(String field, String typed, int max) {
        String text = typed.replaceAll("\\R", "\n").strip();
        if (text.length() > max || text.chars().anyMatch(XmlElement::isInvalid)) {
            throw MALFORMED.because("a " + field + " can have at most " + max + " characters, and no control codes");
        }
        return text;
    }
}
