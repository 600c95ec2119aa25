package apidrive.common.problem;

/** Names a page of the documentation where no link can: a server that has not started serves no pages. */
public final class HelpPage {
    /** The page for a server that does not start. */
    public static final String FAILED_START = "docs/operate/troubleshooting.html#the-server-does-not-start";
    /** The start of each {@link #hint}. */
    public static final String PREFIX = "For help, read ";

    private HelpPage() {
    }

    /** Returns one line that says where to find a page such as {@code docs/reference/settings.html}. */
    public static String hint(String page) {
        String source = page.replaceFirst("^docs/(.*)\\.html.*", "src/site/markdown/$1.md");
        return PREFIX + source + " in the release, or /" + page + " on a running server.";
    }
}
