package apidrive.api.sync;

import java.time.Duration;
import java.util.List;

import apidrive.common.brand.Brand;
import apidrive.common.brand.Colour;
import apidrive.common.wire.Document;
import apidrive.directory.features.policy.LinkRules;

/** The features that this server announces. An app uses whatever is announced, so this lists only what is built. */
final class Capabilities {
    /** How often an idle app asks whether anything has changed. The desktop app reads it as milliseconds. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);
    /** A new share only lets its recipient read. Without the bit for sharing, the desktop app would offer no share. */
    private static final int READ_AND_SHARE = 1 + 16;

    private Capabilities() {
    }

    static Document all(LinkRules links, boolean mayLink) {
        return new Document()
                .with("core", new Document().with("pollinterval", POLL_INTERVAL.toMillis())
                        .with("webdav-root", "remote.php/webdav"))
                .with("checksums", new Document().with("supportedTypes", List.of("SHA1", "SHA256", "MD5", "ADLER32"))
                        .with("preferredUploadType", "SHA1"))
                .with("files_sharing", sharing(links, mayLink))
                .with("activity", new Document().with("apiv2", List.of("filters", "rich-strings")))
                .with("notifications", new Document()
                        .with("ocs-endpoints", List.of("list", "get", "delete", "delete-all", "rich-strings")))
                .with("systemtags", new Document().with("enabled", true))
                .with("dav", dav())
                .with("files", files());
    }

    /** The background is a plain colour, so an app loads no picture for it. */
    static Document theming(Brand brand, String url) {
        Colour colour = brand.mainColour();
        String logo = url + (brand.logo().isPresent() ? Brand.LOGO : Brand.ICON);
        return new Document().with("name", brand.name()).with("productName", brand.name()).with("url", url)
                .with("slogan", "").with("imprintUrl", brand.legalNotice().orElse(""))
                .with("privacyUrl", brand.privacyPolicy().orElse(""))
                .with("color", colour.toString()).with("color-text", colour.text().toString())
                .with("color-element", colour.onLight().toString())
                .with("color-element-bright", colour.onLight().toString())
                .with("color-element-dark", colour.onDark().toString())
                .with("background", colour.toString()).with("background-text", colour.text().toString())
                .with("background-plain", true).with("background-default", false)
                .with("logo", logo).with("logoheader", logo).with("favicon", url + Brand.ICON);
    }

    private static Document sharing(LinkRules links, boolean mayLink) {
        boolean needsEnd = links.maxDays().isPresent();
        Document end = new Document().with("enabled", needsEnd).with("enforced", needsEnd);
        links.maxDays().ifPresent(days -> end.with("days", days));
        return new Document().with("api_enabled", true).with("default_permissions", READ_AND_SHARE)
                .with("resharing", false).with("group_sharing", true)
                .with("user", new Document().with("send_mail", false))
                .with("public", new Document().with("enabled", mayLink).with("multiple_links", true)
                        .with("upload", true).with("upload_files_drop", true).with("send_mail", false)
                        .with("password", new Document().with("enforced", links.needsPassword()))
                        .with("expire_date", end));
    }

    private static Document dav() {
        return new Document().with("chunking", "1.0");
    }

    private static Document files() {
        return new Document().with("bigfilechunking", true).with("undelete", true).with("versioning", true)
                .with("locking", "1.0");
    }
}
