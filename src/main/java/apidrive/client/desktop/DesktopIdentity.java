package apidrive.client.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.UUID;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.http.ServerUrl;
import apidrive.common.net.DesktopUrl;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * What a member needs to connect.
 *
 * @param guid         the member's secret
 * @param servers      one or more addresses; the member connects to each
 * @param fingerprint  of the server's key; empty if the member acts as Cloudstrype's client
 * @param registeredAt the server where the member has registered itself
 */
record DesktopIdentity(UUID guid, List<DesktopUrl> servers, Optional<Digest> fingerprint,
        Optional<ServerUrl> registeredAt) {
    private static final String FILE = "member.json";

    /** Throws a {@link CommandFailure} rather than send the secret of a member with a pinned key without TLS. */
    DesktopIdentity {
        if (fingerprint.isPresent() && !servers.stream().allMatch(DesktopUrl::isTls)) {
            throw new CommandFailure(ExitCode.USAGE, "this member connects only to ssl:// addresses");
        }
    }

    /** Returns the identity that is saved in the folder; empty if there is none. */
    static Optional<DesktopIdentity> read(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            Document saved = Format.JSON.readDocument(Files.readAllBytes(file));
            return Optional.of(parse(saved, saved.text("Url").flatMap(ServerUrl::tryParse), file.toString()));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (ProblemException _) {
            throw invalid(file.toString());
        }
    }

    /** Reads the file, or the answer to a registration. Throws a {@link CommandFailure} that names {@code source}. */
    static DesktopIdentity parse(Document document, Optional<ServerUrl> registeredAt, String source) {
        try {
            List<?> urls = document.get("Servers", List.class).filter(list -> !list.isEmpty()).orElseThrow();
            return new DesktopIdentity(UUID.fromString(document.text("Guid").orElseThrow()),
                    urls.stream().map(url -> DesktopUrl.parse(String.valueOf(url)).orElseThrow()).distinct().toList(),
                    Optional.of(document.text("Fingerprint").flatMap(Digest::parse).orElseThrow()), registeredAt);
        } catch (NoSuchElementException | IllegalArgumentException _) {
            throw invalid(source);
        }
    }

    /** Whether the member speaks the extended protocol. */
    boolean isExtended() {
        return fingerprint.isPresent();
    }

    /** Replaces the addresses and the fingerprint by those arguments that are not empty. */
    DesktopIdentity with(List<DesktopUrl> otherServers, Optional<Digest> otherFingerprint) {
        return new DesktopIdentity(guid, otherServers.isEmpty() ? servers : otherServers,
                otherFingerprint.or(() -> fingerprint), registeredAt);
    }

    /** Saves an identity that has a fingerprint, in a file that only its owner can read. */
    void save(Path folder) throws IOException {
        Document saved = new Document().with("Url", registeredAt.map(ServerUrl::toString).orElse(null))
                .with("Guid", guid.toString()).with("Servers", servers.stream().map(DesktopUrl::toString).toList())
                .with("Fingerprint", fingerprint.orElseThrow().toString());
        DurableFiles.write(folder.resolve(FILE), Format.JSON.write(saved), folder.resolve(FILE + ".tmp"));
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "member of " + servers;
    }

    private static CommandFailure invalid(String source) {
        return new CommandFailure(ExitCode.FAILED, source + " lacks a valid Guid, Servers or Fingerprint");
    }
}
