package apidrive.app;

import java.net.URI;
import java.util.List;

import apidrive.api.dav.DavMethods;
import apidrive.api.files.LinkDav;
import apidrive.api.files.LinkHandler;
import apidrive.api.sync.AvatarRoutes;
import apidrive.api.sync.FileIds;
import apidrive.api.sync.ServerRoutes;
import apidrive.api.sync.SyncProtocol;
import apidrive.api.sync.UserRoutes;
import apidrive.api.sync.files.ActivityRoutes;
import apidrive.api.sync.files.AppLocks;
import apidrive.api.sync.files.FavouriteMethods;
import apidrive.api.sync.files.FavouriteProperty;
import apidrive.api.sync.files.FileProperties;
import apidrive.api.sync.files.Listings;
import apidrive.api.sync.files.NotificationRoutes;
import apidrive.api.sync.files.PhoneProperties;
import apidrive.api.sync.files.Previews;
import apidrive.api.sync.files.SearchField;
import apidrive.api.sync.files.SearchMethod;
import apidrive.api.sync.files.StreamingRoutes;
import apidrive.api.sync.files.TagRoutes;
import apidrive.api.sync.files.TrashRoutes;
import apidrive.api.sync.files.TreeRoutes;
import apidrive.api.sync.files.UploadRoutes;
import apidrive.api.sync.files.VersionRoutes;
import apidrive.api.sync.login.LoginRoutes;
import apidrive.api.sync.login.WipeRoutes;
import apidrive.api.sync.sharing.InternalLinkRoutes;
import apidrive.api.sync.sharing.LinkRoutes;
import apidrive.api.sync.sharing.RecipientRoutes;
import apidrive.api.sync.sharing.ShareProperties;
import apidrive.api.sync.sharing.ShareRoutes;
import apidrive.common.sql.Database;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.features.news.Notifications;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.features.share.ShareUpdates;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.people.credential.Clients;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.directory.protocols.sync.DeletedFiles;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.directory.protocols.sync.Profiles;
import apidrive.directory.protocols.sync.SyncUploads;
import apidrive.drive.preview.Thumbnails;
import apidrive.http.Drives;
import apidrive.http.download.ObjectResponder;
import apidrive.http.route.Protocol;

/** The part of a node that serves the sync apps. */
record SyncModule(NodeContext context, AccessModule access, Directory directory, Drives drives, DavMethods dav,
        ObjectResponder responder, Thumbnails thumbnails, LinkHandler links) {
    Protocol protocol() {
        Database database = context.directoryDatabase();
        Favourites favourites = new Favourites(database);
        DeletedFiles deleted = new DeletedFiles(database, new Trash(directory, database));
        Previews previews = new Previews(database, drives, thumbnails, deleted);
        TagRoutes tags = new TagRoutes(database, new Annotations(directory, database));
        URI url = context.config().publicUrl();
        FileIds ids = new FileIds(() -> context.directory().connection().identity().id());
        AppLocks locks = new AppLocks(new Locks(directory));
        Listings listings = new Listings(List.of(
                new FavouriteProperty(favourites),
                previews,
                locks,
                tags,
                new PhoneProperties(ids),
                new ShareProperties(database, url),
                new FileProperties(database)));
        return new SyncProtocol(List.of(
                new ServerRoutes(access.policies(), access.shares(directory, database)),
                new LoginRoutes(access.devices(database), new Credentials(database)),
                new StreamingRoutes(database, new FileAddresses(database)),
                new WipeRoutes(new Clients(database), access.importedPasswords(database)),
                new UserRoutes(new Profiles(database)),
                new UploadRoutes(database, new SyncUploads(directory, database), dav, drives),
                new TrashRoutes(database, drives, deleted),
                new VersionRoutes(database, new Listing(database), drives, responder),
                new ActivityRoutes(database),
                new NotificationRoutes(database, new Notifications(database)),
                new AvatarRoutes(new Recipients(database)),
                tags,
                previews,
                new ShareRoutes(database, access.shares(directory, database), new ShareUpdates(directory, database),
                        url, context.clock()),
                new RecipientRoutes(new Recipients(database)),
                new InternalLinkRoutes(database),
                new LinkRoutes(links, new LinkDav(links, dav)),
                new SearchField(database, access.search()),
                new TreeRoutes(database, dav, listings, drives, responder, new FavouriteMethods(favourites, listings),
                        new SearchMethod(access.search(), listings), locks)), access.authenticator(), ids);
    }
}
