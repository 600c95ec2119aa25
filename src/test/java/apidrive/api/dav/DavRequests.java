package apidrive.api.dav;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Builds WebDAV's requests, and reads its replies. */
final class DavRequests {
    static final String LOCK = """
            <lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype>
            <owner><href>mailto:ada@example.org</href></owner></lockinfo>""";

    private DavRequests() {
    }

    /** Returns a client with an app password of the browser's account. Its paths are relative to {@code /dav/}. */
    static TestClient davClient(TestClient browser) {
        return browser.signedOut().basic(TestAccounts.appPassword(browser)).under("/dav/");
    }

    static Reply send(TestClient client, String method, String path, String body) {
        return client.call(method, path, body.getBytes(UTF_8));
    }

    /** Sends a COPY or a MOVE, and returns the status. */
    static int transfer(TestClient client, String method, String from, String to) {
        return client.with("Destination", "/dav/" + to).status(method, from);
    }

    /** Returns the token in angle brackets. */
    static String lock(TestClient client, String path) {
        return send(client, "LOCK", path, LOCK).headers().firstValue("Lock-Token").orElseThrow();
    }

    /** Returns the URLs of what a folder contains, relative to the folder. */
    static List<String> list(TestClient client, String folder) {
        return texts(propfind(client, folder, "1", "<getetag/>"), "href").stream().skip(1)
                .map(href -> href.substring(("/dav/" + folder).length())).toList();
    }

    static Reply propfind(TestClient client, String path, String depth, String properties) {
        return send(client.with("Depth", depth), "PROPFIND", path,
                "<propfind xmlns='DAV:'><prop>" + properties + "</prop></propfind>");
    }

    /** Returns the texts of the elements with this name among all properties. */
    static List<String> property(TestClient client, String path, String name) {
        return texts(client.call("PROPFIND", path, null, "Depth", "0"), name);
    }

    static Reply proppatch(TestClient client, String path, String properties) {
        return send(client, "PROPPATCH", path, update(properties));
    }

    static String update(String properties) {
        return "<D:propertyupdate xmlns:D='DAV:' xmlns:Z='urn:z'><D:set><D:prop>" + properties
                + "</D:prop></D:set></D:propertyupdate>";
    }

    /** Returns the texts of the elements with this local name in a multi-status reply. */
    static List<String> texts(Reply reply, String name) {
        try {
            NodeList all = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(reply.is(207).bytes())).getElementsByTagNameNS("*", name);
            return IntStream.range(0, all.getLength()).mapToObj(index -> all.item(index).getTextContent()).toList();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new AssertionError(reply.text(), e);
        }
    }
}
