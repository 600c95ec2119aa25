package apidrive.legacy.cloudstrype.files;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.config.ProtocolName;
import apidrive.directory.features.store.Location;
import apidrive.http.Answer;
import apidrive.http.route.Protocol;
import apidrive.legacy.cloudstrype.CloudstrypeProtocol;
import apidrive.legacy.cloudstrype.Route;

/** Creates the protocol {@code cloudstrype-files}. */
public final class FilesProtocol {
    private static final Pattern PREFIXES = Pattern.compile("/(app|new|how/[12])/$|/api/(filesystem|chunk|array|cloud"
            + "|v1/clouds|v1/me/(dirs|files|tags|options|clouds|shares|trash))([/.]|$)");

    private FilesProtocol() {
    }

    public static Protocol of(FilesParts parts) {
        Locator locator = new Locator(parts.catalog());
        FileBytes transfers = new FileBytes(parts);
        List<Route> pages = List.of(page("/app|/new|/how/2", "/drive/"), page("/how/1", "/account/#storage"));
        List<Route> routes = Stream.of(
                Route.admitLimited(new ChunkRoutes(parts, transfers).routes()),
                new StoreChunkRoutes(parts, transfers, "array", Location.MEMBERS).routes(),
                new StoreChunkRoutes(parts, transfers, "cloud", Location.CLOUDS).routes(),
                Route.admitLimited(new FilesystemRoutes(parts, locator, transfers).routes()),
                Route.admitLimited(new EntryRoutes(parts, locator, transfers).routes()),
                Route.admitLimited(new TagRoutes(parts.annotations(), parts.catalog(), locator).routes()),
                new ShareRoutes(parts, locator).routes(),
                Route.admitLimited(new TrashRoutes(parts, locator).routes()),
                new OptionRoutes(parts).routes(),
                new StatisticsRoutes(parts).routes(),
                pages).flatMap(List::stream).toList();
        return new CloudstrypeProtocol(ProtocolName.CLOUDSTRYPE_FILES, PREFIXES, routes, parts.authenticator());
    }

    /** Leads from a page of Cloudstrype to the page that does the same here. */
    private static Route page(String path, String target) {
        return Route.open("GET", path,
                call -> Answer.of(302).with("Location", call.request().getContextPath() + target));
    }
}
