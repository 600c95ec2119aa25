package apidrive.common.net;

/** Estimates the heap that a container needs for a connection and a parsed header. The figures are Jetty's. */
public final class HeaderMemory {
    /** The objects of a connection, without its header. */
    public static final int CONNECTION_BYTES = 16 * 1024;
    /** The size of a request's header: enough for a long path and all metadata, percent-encoded. */
    public static final int MAX_CHARACTERS = 32 * 1024;
    /** Fields, cookies, trailer fields and query parameters together; as maxHeaderCount in ops/tomcat/server.xml. */
    public static final int MAX_ITEMS = 1_100;

    private static final int ITEM_BYTES = 160;  // the objects of one item
    private static final int COPIES = 6;  // of the text: in the parser's buffers, and in each form of the URL

    private HeaderMemory() {
    }

    /** Returns the bytes for a header with this many characters and items: fields, cookies and query parameters. */
    public static long bytes(long characters, int items) {
        return COPIES * characters + (long) ITEM_BYTES * items;
    }

    /** Counts the query parameters of a URL, except the first. */
    public static int itemsOfUrl(String url) {
        return count('&', url);
    }

    /** Counts a field, or its cookies. A valve or filter of the container may parse them. */
    public static int itemsOfField(String name, String value) {
        return 1 + (name.equalsIgnoreCase("Cookie") ? count(';', value) : 0);
    }

    private static int count(char separator, String text) {
        return (int) text.chars().filter(character -> character == separator).count();
    }
}
