package apidrive.http.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.function.UnaryOperator;

import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import com.google.common.hash.Hashing;

/** A {@link FileClient} for each protocol that can reach a shared folder. Hifadhi has a space of its own. */
final class FileClients {
    private FileClients() {
    }

    /** The native API, or a link. {@code url} gives the URL of a path. */
    record Native(TestClient person, UnaryOperator<String> url) implements FileClient {
        @Override
        public boolean reaches(String path) {
            return true;
        }

        @Override
        public boolean reachesNew(String path) {
            return true;
        }

        @Override
        public Reply add(String path, String content) {
            return person.put(url.apply(path), content);
        }

        @Override
        public Reply change(String path, String content) {
            return person.with("If-Match", "*").put(url.apply(path), content);
        }

        @Override
        public Reply read(String path) {
            return person.get(url.apply(path));
        }

        @Override
        public Reply move(String from, String to) {
            return person.post(url.apply(from) + "?space=" + to.replaceFirst("/", "&move="));
        }

        @Override
        public Reply delete(String path) {
            return person.delete(url.apply(path) + "?recursive");
        }
    }

    /** WebDAV. {@code person} sends an app password. */
    record Dav(TestClient person, String actor, RightsModel model) implements FileClient {
        /** Every client can list the folders that lead to its shares. */
        @Override
        public boolean reaches(String path) {
            return !path.endsWith("/") || model.allows(actor, path, "see") || !model.hasRightWithin(actor, path);
        }

        /** WebDAV adds only to a folder that it can show. */
        @Override
        public boolean reachesNew(String path) {
            return model.allows(actor, path, "see") || !model.allows(actor, path, "add");
        }

        @Override
        public Reply add(String path, String content) {
            return person.call(path.endsWith("/") ? "MKCOL" : "PUT", "/dav/" + path, content.getBytes(UTF_8));
        }

        @Override
        public Reply change(String path, String content) {
            return person.with("If-Match", "*").put("/dav/" + path, content);
        }

        @Override
        public Reply read(String path) {
            return person.with("Depth", "1").call(path.endsWith("/") ? "PROPFIND" : "GET", "/dav/" + path, null);
        }

        @Override
        public Reply move(String from, String to) {
            return person.with("Destination", "/dav/" + to).call("MOVE", "/dav/" + from, null);
        }

        @Override
        public Reply delete(String path) {
            return person.delete("/dav/" + path);
        }
    }

    /** Cloudstrype. {@code uid} gives the uid of a path, even if the actor may not see it. */
    record Cloudstrype(TestClient person, String actor, RightsModel model, UnaryOperator<String> uid)
            implements FileClient {
        @Override
        public boolean reaches(String path) {
            return true;
        }

        /** A new entry has no uid, and paths work only in spaces that the actor may see entirely. */
        @Override
        public boolean reachesNew(String path) {
            return model.allows(actor, space(path) + "/", "see") || !model.allows(actor, path, "add");
        }

        @Override
        public boolean canMove(String from, String to) {
            return space(from).equals(space(to));
        }

        @Override
        public Reply add(String path, String content) {
            String url = entry(path, "by-path:" + inSpace(path)) + (path.endsWith("/") ? "" : "data/");
            return person.with("Content-Type", "multipart/form-data; boundary=b")
                    .post(url + "?space=" + space(path), "--b\r\nContent-Disposition: form-data; name=\"file\"; "
                    + "filename=\"a\"\r\n\r\n" + content + "\r\n--b--\r\n");
        }

        @Override
        public Reply change(String path, String content) {
            return person.put("/api/filesystem/data/" + uid.apply(path), content);
        }

        @Override
        public Reply read(String path) {
            return person.get(byUid(path) + (path.endsWith("/") ? "" : "data/"));
        }

        @Override
        public Reply move(String from, String to) {
            return person.with("Content-Type", "application/x-www-form-urlencoded")
                    .post(byUid(from) + "move/", "path=" + inSpace(to));
        }

        @Override
        public Reply delete(String path) {
            return person.delete(byUid(path));
        }

        private String byUid(String path) {
            return entry(path, "by-uid:" + uid.apply(path));
        }

        private static String entry(String path, String locator) {
            return "/api/v1/me/" + (path.endsWith("/") ? "dirs/" : "files/") + locator + ":/";
        }
    }

    /** S3, with presigned URLs of version 2. {@code person} is signed out, and {@code key} is an access key. */
    record S3(TestClient person, String actor, RightsModel model, Document key) implements FileClient {
        /** S3 shows the files in buckets of the own space. The same URL must show nothing to other accounts. */
        @Override
        public boolean reaches(String path) {
            return path.matches("[^/]+/[^/]{3,}/.*[^/]")
                    && (space(path).equals(actor) || !space(path).equals("team") && !model.hasRight(actor, path));
        }

        @Override
        public boolean reachesNew(String path) {
            return reaches(path);
        }

        @Override
        public boolean canMove(String from, String to) {
            return false;
        }

        @Override
        public Reply add(String path, String content) {
            return call("PUT", path, content.getBytes(UTF_8));
        }

        @Override
        public Reply change(String path, String content) {
            return add(path, content);
        }

        @Override
        public Reply read(String path) {
            return call("GET", path, null);
        }

        @Override
        public Reply move(String from, String to) {
            throw new UnsupportedOperationException("S3 cannot move");
        }

        @Override
        public Reply delete(String path) {
            return call("DELETE", path, null);
        }

        private Reply call(String method, String path, byte[] body) {
            long expires = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
            byte[] signature = Hashing.hmacSha1(key.text("Secret").orElseThrow().getBytes(UTF_8))
                    .hashString(method + "\n\n\n" + expires + "\n" + inSpace(path), UTF_8).asBytes();
            return person.call(method, "/s3%s?AWSAccessKeyId=%s&Expires=%d&Signature=%s".formatted(inSpace(path),
                    key.text("User").orElseThrow(), expires,
                    URLEncoder.encode(Base64.getEncoder().encodeToString(signature), UTF_8)), body);
        }
    }

    static String space(String path) {
        return path.substring(0, path.indexOf('/'));
    }

    /** Returns the path without its space; it begins with a slash. */
    static String inSpace(String path) {
        return path.substring(path.indexOf('/'));
    }
}
