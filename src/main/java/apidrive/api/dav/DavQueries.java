package apidrive.api.dav;

import apidrive.directory.Directory;
import apidrive.directory.Spaces;
import apidrive.directory.dav.Resources;
import apidrive.directory.policy.Policies;
import apidrive.directory.share.Shares;

/** What WebDAV asks the directory itself, because no other protocol needs it. */
public record DavQueries(Directory directory, Resources resources, Spaces spaces, Shares shares, Policies policies) {
}
