package apidrive.api.accounts;

import java.util.Optional;

import apidrive.common.wire.Document;
import apidrive.directory.features.share.Share;

/** Describes shares as the API lists them. */
public final class ShareDocuments {
    /** The cursor of the first page. */
    public static final String FIRST = "00000000-0000-0000-0000-000000000000";

    private ShareDocuments() {
    }

    /** Describes a share. {@code url} is empty unless the share is a link that the caller may see. */
    public static Document share(Share share, Optional<String> url) {
        return new Document().with("Id", share.id().toString()).with("Space", share.path().space())
                .with("Path", share.path().toString()).with("Kind", share.kind())
                .with("With", share.with().orElse(null))
                .with("WithDisplayName", share.withDisplayName().orElse(null)).with("Rights", share.rights().texts())
                .with("EndsAt", share.endsAt().orElse(null)).with("CreatedBy", share.createdBy())
                .with("CreatorKind", creatorKind(share)).with("CreatedAt", share.createdAt())
                .with("HasPassword", share.hasPassword())
                .with("MaxDownloads", share.link().flatMap(Share.Link::maxDownloads).orElse(null))
                .with("Downloads", share.link().map(Share.Link::downloads).orElse(0L))
                .with("IsInTrash", share.isInTrash()).with("State", share.state().text())
                .with("BreaksRules", share.link().filter(Share.Link::breaksRules).isPresent())
                .with("Note", share.presentation().note()).with("Label", share.presentation().label())
                .with("HidesDownload", share.presentation().hidesDownload()).with("IsWithGroup", share.isWithGroup())
                .with("Url", url.orElse(null));
    }

    private static String creatorKind(Share share) {
        return share.creatorName().map(_ -> "account").orElse(share.creator().isEmpty() ? "token" : "deleted");
    }
}
