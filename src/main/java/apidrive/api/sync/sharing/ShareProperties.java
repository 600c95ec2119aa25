package apidrive.api.sync.sharing;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.api.sync.files.PropertySource;
import apidrive.api.sync.files.TreeRequest;
import apidrive.common.sql.Database;
import apidrive.common.xml.XmlElement;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Rights;
import apidrive.directory.protocols.sync.ShareTypes;
import apidrive.directory.protocols.sync.TreeEntry;

/**
 * The properties from which an app draws its share icons and menus. Only a person who may share an entry learns of its
 * shares.
 *
 * @param url the beginning of links
 */
public record ShareProperties(Database database, URI url) implements PropertySource {
    @Override
    public Map<String, Property> properties(TreeRequest request) {
        Caller caller = request.tree().caller();
        ShareTypes types = new ShareTypes(database);
        return Map.of(
                "oc:share-types", entry -> Optional.of(entry.mayShare(caller) ? elements(entry, types) : List.of()),
                "nc:sharees", entry -> Optional.of(entry.mayShare(caller) ? sharees(entry, types) : List.of()),
                "x1:share-permissions", entry -> Optional.of(permissions(entry, caller)),
                "oc:privatelink", entry -> Optional.of(url + InternalLinkRoutes.PATH + entry.resource().id()));
    }

    private static List<XmlElement> elements(TreeEntry entry, ShareTypes types) {
        return types.of(entry.resource()).types().stream()
                .map(type -> XmlElement.of("oc:share-type").withText(type.number())).toList();
    }

    private static List<XmlElement> sharees(TreeEntry entry, ShareTypes types) {
        return types.of(entry.resource()).sharees().stream().map(sharee -> XmlElement.of("nc:sharee")
                .add("nc:id", sharee.name()).add("nc:display-name", sharee.displayName())
                .add("nc:type", sharee.type().number())).toList();
    }

    /** Returns the most that the menu offers. */
    private static int permissions(TreeEntry entry, Caller caller) {
        Rights offered = Permissions.apply(Permissions.of(entry.resource().rights()), Rights.NONE,
                entry.resource().path());
        return Permissions.of(offered) | (entry.mayShare(caller) ? Permissions.SHARE : 0);
    }
}
