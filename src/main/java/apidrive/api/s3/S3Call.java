package apidrive.api.s3;

import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;

import apidrive.api.s3.convert.XmlKeys;
import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.access.Denial;
import apidrive.directory.protocols.s3.ObjectKey;
import apidrive.drive.Drive;
import apidrive.http.Answer;

/**
 * A request whose sender may use its bucket.
 *
 * @param document the verified body, unless it is the content of an object or a part
 * @param space    the space of the request's bucket; without a bucket, that of the key
 * @param url      the URL of the request's object, for clients without a key
 * @param denials  those of the bucket's policy
 */
record S3Call(S3Request request, byte[] document, Drive drive, String space, String url, SlowAnswer slow,
        BucketResolver resolver, List<Denial> denials) {
    Caller caller() {
        return drive.caller();
    }

    /** The name of the bucket in the request's address. */
    String bucket() {
        return request.bucket();
    }

    /** The object in the request's address. */
    ObjectKey key() {
        return key(request.bucket(), request.key());
    }

    ObjectKey key(String bucket, String key) {
        return new ObjectKey(space, bucket, key);
    }

    /** Reads the body, whose root must have this name. Throws MalformedXML. */
    XmlElement xml(String rootName) {
        return XmlElement.parse(document, rootName);
    }

    /** Returns status 200 with a document. */
    Answer answer(XmlElement root) {
        return Answer.of(SC_OK).body(XmlElement.MEDIA_TYPE,
                (XmlElement.DECLARATION + XmlKeys.write(root, request)).getBytes(UTF_8));
    }

    /** Returns an element that names the owner of the buckets. Its name is also its id. */
    XmlElement owner(String elementName) {
        return XmlElement.of(elementName).add("ID", space).add("DisplayName", space);
    }
}
