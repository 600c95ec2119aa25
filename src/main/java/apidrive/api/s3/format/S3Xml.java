package apidrive.api.s3.format;

import apidrive.common.xml.XmlElement;

/** What S3's XML documents have in common. */
public final class S3Xml {
    public static final String NAMESPACE = "http://s3.amazonaws.com/doc/2006-03-01/";
    public static final String STS_NAMESPACE = "https://sts.amazonaws.com/doc/2011-06-15/";

    private S3Xml() {
    }

    /** Returns a new, empty element in S3's namespace. */
    public static XmlElement root(String name) {
        return XmlElement.of(name).withAttribute("xmlns", NAMESPACE);
    }
}
