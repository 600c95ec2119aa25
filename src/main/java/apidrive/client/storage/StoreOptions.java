package apidrive.client.storage;

import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.ServerPage;
import apidrive.client.http.ServerUrl;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import picocli.CommandLine.Option;

/** The options that say whose stores a command works on: those of a space, or the shared ones. */
final class StoreOptions extends SpaceOptions {
    private static final String SHARED = "storage/shared";
    private static final String VERIFY = "/verify";

    @Option(names = "--shared", description = "For administrators: the stores that all spaces may use.")
    private boolean isShared;

    boolean isShared() {
        if (isShared && isSpaceGiven()) {
            throw new CommandFailure(ExitCode.USAGE, "use either --shared or --space");
        }
        return isShared;
    }

    List<Document> sharedStores() throws InterruptedException {
        return authenticated().get(server().api(SHARED), answer -> Format.JSON.readDocuments(answer.body()));
    }

    /** Adds to a request whose store it is. */
    Document withOwner(Document cloud) throws InterruptedException {
        return isShared() ? cloud.with("IsShared", true) : cloud.with("Space", space());
    }

    /** Returns the URL of the store with this name, followed by {@code suffix}. Throws a {@link CommandFailure}. */
    URI storeUrl(String name, String suffix) throws InterruptedException {
        List<Document> stores = isShared() ? sharedStores()
                : authenticated().get(spaceUrl("")).documents("Stores");
        String id = stores.stream()
                .filter(store -> store.get("IsShared", Boolean.class).orElse(false) == isShared)
                .filter(store -> !store.text("State").orElse("").equals("removing"))
                .filter(store -> store.text("Name").orElse("").equals(name))
                .findFirst().flatMap(store -> store.text("Id")).map(ServerUrl::encoded)
                .orElseThrow(() -> new CommandFailure(ExitCode.FAILED, "you have no store '" + name
                        + "', or it is being removed; apidrive storage lists the stores"));
        return url(id, suffix);
    }

    /**
     * Returns the URL that verifies a store, or a server if {@code name} is a URL. Throws a {@link CommandFailure}.
     */
    URI verifyUrl(String name) throws InterruptedException {
        Optional<ServerUrl> wanted = ServerUrl.tryParse(name);
        if (wanted.isEmpty()) {
            return storeUrl(name, VERIFY);
        }
        String id = authenticated().get(ServerPage.first(server(), ""), ServerPage::of).servers().stream()
                .filter(node -> node.text("Url").flatMap(ServerUrl::tryParse).equals(wanted))
                .min(Comparator.comparing(node -> !node.text("State").orElse("").equalsIgnoreCase("active")))
                .flatMap(node -> node.text("Id")).map(ServerUrl::encoded).orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED, "the network has no server " + name + "; apidrive servers lists them"));
        return url(id, VERIFY);
    }

    private URI url(String id, String suffix) throws InterruptedException {
        return isShared() ? server().api(SHARED + "/" + id + suffix) : spaceUrl("/stores/" + id + suffix);
    }
}
