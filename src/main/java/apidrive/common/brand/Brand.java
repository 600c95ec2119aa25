package apidrive.common.brand;

import java.util.Optional;

import apidrive.common.wire.Document;

/**
 * What administrators have chosen to show of their drive. An empty member has its default.
 *
 * @param logo a PNG of any shape
 * @param icon a square PNG, for the home screen of a phone
 */
public record Brand(Optional<String> ownName, Optional<Colour> colour, Optional<String> legalNotice,
        Optional<String> privacyPolicy, Optional<byte[]> logo, Optional<byte[]> icon) {
    public static final Brand DEFAULT = of(new Document());
    /** The paths at which a node serves the pictures, also the default ones. */
    public static final String LOGO = "/lib/logo";
    public static final String ICON = "/drive/app/icon-512.png";
    public static final int MAX_PICTURE_BYTES = 512 * 1024;

    /** Reads {@link #toDocument}. */
    public static Brand of(Document document) {
        return new Brand(document.text("Name"), document.text("Colour").map(Colour::parse),
                document.text("LegalNotice"), document.text("PrivacyPolicy"), document.bytes("Logo"),
                document.bytes("Icon"));
    }

    /** The name that people see. */
    public String name() {
        return ownName.orElse("API Drive");
    }

    public Colour mainColour() {
        return colour.orElse(new Colour(0x0d5f5a));
    }

    /** The members are in the order of the columns of {@code directory.brand}. */
    public Document toDocument() {
        return new Document().with("Name", ownName.orElse(null))
                .with("Colour", colour.map(Colour::toString).orElse(null))
                .with("LegalNotice", legalNotice.orElse(null)).with("PrivacyPolicy", privacyPolicy.orElse(null))
                .with("Logo", logo.orElse(null)).with("Icon", icon.orElse(null));
    }
}
