package apidrive.api.dav;

import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.share.Shares;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.protocols.dav.Resources;

/** What WebDAV asks the directory itself, because no other protocol needs it. */
public record DavQueries(Directory directory, Resources resources, Spaces spaces, Shares shares, Policies policies) {
}
