package apidrive.api.sync;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import apidrive.common.wire.Document;
import apidrive.http.FileUrl;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * A person with a browser and a sync app.
 *
 * @param client has an app password; its paths begin at the drive's address
 */
public record SyncApp(String name, TestClient browser, TestClient client) {
    /** Invites a person whose name begins with {@code prefix}, and is unique on the node. */
    public static SyncApp invite(TestClient administrator, String prefix) {
        String name = prefix + "-" + UUID.randomUUID().toString().substring(0, 8);
        TestClient browser = TestAccounts.invite(administrator, name);
        return new SyncApp(name, browser, browser.signedOut().basic(TestAccounts.appPassword(browser)));
    }

    /** Returns a client whose paths begin at the top of the person's tree. */
    public TestClient files() {
        return client.under(base());
    }

    public String base() {
        return "/remote.php/dav/files/" + name + "/";
    }

    /** Returns the decoded paths of what a folder contains, relative to it, each with the text of a property. */
    public Map<String, String> list(String folder, String property) {
        Map<String, String> all = properties(propfind(base() + FileUrl.encoded(folder), "1", property), property);
        assertThat(all.remove(base() + folder)).isNotNull();
        return all.entrySet().stream().collect(Collectors.toMap(
                item -> item.getKey().substring((base() + folder).length()), Map.Entry::getValue));
    }

    /** Returns the text of a property, such as {@code oc:id}; an empty one if it is missing. */
    public String property(String path, String property) {
        return properties(propfind(base() + FileUrl.encoded(path), "0", property), property).values().iterator()
                .next();
    }

    public Reply propfind(String url, String depth, String property) {
        return client.call("PROPFIND", url, """
                <d:propfind xmlns:d="DAV:" xmlns:oc="http://owncloud.org/ns" xmlns:nc="http://nextcloud.org/ns">
                <d:prop><%s/></d:prop></d:propfind>""".formatted(property).getBytes(UTF_8), "Depth", depth);
    }

    /** Moves a file or folder as the desktop app does, and returns the status. */
    public int move(String from, String to) {
        return files().with("Destination", base() + FileUrl.encoded(to)).status("MOVE", FileUrl.encoded(from));
    }

    /** Returns the text of a property by the decoded URL of each response, in their order. */
    public static Map<String, String> properties(Reply multistatus, String property) {
        try {
            NodeList responses = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(multistatus.is(207).bytes())).getElementsByTagName("d:response");
            return IntStream.range(0, responses.getLength()).mapToObj(index -> (Element) responses.item(index))
                    .collect(Collectors.toMap(response -> FileUrl.decoded(text(response, "d:href")),
                            response -> text(response, property), (first, second) -> {
                                throw new AssertionError("a URL appears twice: " + multistatus.text());
                            }, LinkedHashMap::new));
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new AssertionError(multistatus.text(), e);
        }
    }

    private static String text(Element parent, String name) {
        return parent.getElementsByTagName(name).item(0).getTextContent();
    }

    /** Returns {@code data} of an OCS route in JSON. {@code path} follows {@code /ocs/v2.php/}. */
    public Document ocs(String path) {
        return client.get("/ocs/v2.php/" + path, "Accept", "application/json").ok()
                .get("ocs", Document.class).orElseThrow().get("data", Document.class).orElseThrow();
    }
}
