package apidrive.bench;

/** Inserts a report into a document. */
final class Report {
    static final String BEGIN = "<!-- bench -->\n";
    static final String END = "<!-- /bench -->";

    private Report() {
    }

    /** Returns the document with {@code report} between the markers; throws if they are missing or swapped. */
    static String put(String document, String report) {
        int begin = document.indexOf(BEGIN);
        int end = document.indexOf(END, Math.max(0, begin));
        if (begin < 0 || end < 0) {
            throw new IllegalArgumentException("the document lacks the lines " + BEGIN.strip() + " and " + END);
        }
        return document.substring(0, begin + BEGIN.length()) + report.strip() + "\n" + document.substring(end);
    }
}
