package apidrive.api.sync.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;

import apidrive.testing.Reply;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

/** An answer whose elements are found by XPath. */
record XmlReply(Reply reply) {
    XmlReply is(int status) {
        reply.is(status);
        return this;
    }

    /** Returns the text of each element. */
    List<String> all(String path) {
        try {
            NodeList found = (NodeList) XPathFactory.newInstance().newXPath()
                    .evaluate(path, new InputSource(new ByteArrayInputStream(reply.bytes())), XPathConstants.NODESET);
            return IntStream.range(0, found.getLength()).mapToObj(at -> found.item(at).getTextContent()).toList();
        } catch (XPathExpressionException e) {
            throw new AssertionError(reply.text(), e);
        }
    }

    String one(String path) {
        assertThat(all(path)).as("%s in %s", path, reply.text()).hasSize(1);
        return all(path).get(0);
    }
}
