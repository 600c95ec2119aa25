package apidrive.api.dav;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;

import apidrive.api.accounts.Person;
import apidrive.api.objects.Web;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A WebDAV client. Paths are relative to {@code /dav/}. */
record DavClient(Person person) {
    static final String LOCK = """
            <lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype>
            <owner><href>mailto:ada@example.org</href></owner></lockinfo>""";

    static String appPassword(Person browser) {
        return browser.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "dav")
                .text("Secret").orElseThrow();
    }

    static DavClient of(Person browser) {
        return new DavClient(browser.signedOut().basic(appPassword(browser)));
    }

    DavClient with(String header, String value) {
        return new DavClient(person.with(header, value));
    }

    HttpResponse<byte[]> call(String method, String path, String body) {
        return person.call(method, "/dav/" + path, body.getBytes(UTF_8));
    }

    int status(String method, String path) {
        return status(method, path, "");
    }

    int status(String method, String path, String body) {
        return call(method, path, body).statusCode();
    }

    String read(String path) {
        return person.read("/dav/" + path);
    }

    int transfer(String method, String from, String to) {
        return with("Destination", "/dav/" + to).status(method, from);
    }

    /** Returns the token in angle brackets. */
    String lock(String path) {
        return call("LOCK", path, LOCK).headers().firstValue("Lock-Token").orElseThrow();
    }

    /** Returns the URLs of what a folder contains, relative to the folder. */
    List<String> list(String folder) {
        return texts(propfind(folder, "1", "<getetag/>"), "href").stream().skip(1)
                .map(href -> href.substring(("/dav/" + folder).length())).toList();
    }

    HttpResponse<byte[]> propfind(String path, String depth, String properties) {
        return with("Depth", depth).call("PROPFIND", path,
                "<propfind xmlns='DAV:'><prop>" + properties + "</prop></propfind>");
    }

    /** Returns the texts of the elements with this name among all properties. */
    List<String> property(String path, String name) {
        return texts(with("Depth", "0").call("PROPFIND", path, ""), name);
    }

    HttpResponse<byte[]> set(String path, String properties) {
        return call("PROPPATCH", path, update(properties));
    }

    static String update(String properties) {
        return "<D:propertyupdate xmlns:D='DAV:' xmlns:Z='urn:z'><D:set><D:prop>" + properties
                + "</D:prop></D:set></D:propertyupdate>";
    }

    /** Returns the texts of the elements with this local name in a multi-status answer. */
    static List<String> texts(HttpResponse<byte[]> answer, String name) {
        assertThat(answer.statusCode()).as(() -> Web.text(answer)).isEqualTo(207);
        try {
            NodeList all = DocumentBuilderFactory.newDefaultNSInstance().newDocumentBuilder()
                    .parse(new ByteArrayInputStream(answer.body())).getElementsByTagNameNS("*", name);
            return IntStream.range(0, all.getLength()).mapToObj(index -> all.item(index).getTextContent()).toList();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new AssertionError(Web.text(answer), e);
        }
    }
}
