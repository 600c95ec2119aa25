package apidrive.api.dav;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.PRECONDITION_FAILED;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.directory.people.credential.FileAddresses.Address;
import apidrive.http.Answer;
import apidrive.http.RequestPath;
import apidrive.http.auth.Authenticator;
import com.google.common.net.UrlEscapers;
import jakarta.servlet.http.HttpServletRequest;

/**
 * WebDAV at the {@linkplain FileAddresses address of one file}, {@code /dav/SECRET/NAME}. A write replaces only the
 * bytes that the address has last read or written, so a program whose lock has ended overwrites no newer work.
 * Thread-safe.
 */
public record OneFile(DavMethods methods, FileAddresses addresses, Authenticator authenticator) {
    private static final Set<String> READING = Set.of("GET", "HEAD", "PROPFIND");
    private static final Set<String> WRITING = Set.of("PUT", "PROPPATCH", "LOCK", "UNLOCK");

    /**
     * Returns the URL of an address. {@code drive} is that of the drive, without a slash at its end. LibreOffice loses
     * the token of its lock if signs such as brackets are escaped. A plain semicolon would begin a parameter.
     */
    public static String url(String drive, FileAddresses.Created address) {
        String name = UrlEscapers.urlPathSegmentEscaper().escape(address.name()).replace(";", "%3B");
        return drive + DavUrls.PREFIX + "/" + address.secret().text() + "/" + name;
    }

    /** Returns the secret in the path of a request; empty if its first name is none, but that of a space. */
    static Optional<TokenText> secret(HttpServletRequest http) {
        String[] names = RequestPath.of(http).split("/", 4);
        return names.length > 2 && DavUrls.PREFIX.equals("/" + names[1]) ? TokenText.parse(names[2])
                : Optional.empty();
    }

    /** Refuses with 403 and never with 401, for which a program would ask for a password. */
    Answer answer(HttpServletRequest http, TokenText secret) throws IOException {
        Address address = addresses.find(secret).orElseThrow(() -> FORBIDDEN.because("this address has ended; save "
                + "your changes on your computer, and open the file from the browser again"));
        Caller caller = authenticator.caller(http, Optional.of(address.identity()), Optional.empty())
                .askedBy(address.asker());
        FilePath file = addresses.path(address, caller)
                .orElseThrow(() -> FILE_NOT_FOUND.because("the file is gone, or you no longer have access to it"));
        DavUrls urls = new DavUrls(http.getContextPath() + DavUrls.PREFIX + "/" + secret.text(),
                name -> requireName(name, address, file), _ -> address.name());
        String method = http.getMethod();
        if (!READING.contains(method) && !(WRITING.contains(method) && address.seenTag().isPresent())) {
            throw FORBIDDEN.because("this address can only " + (address.seenTag().isPresent() ? "read and save"
                    : "read") + " the file");
        }
        if (READING.contains(method) && urls.requestText(http).isEmpty()) {  // LibreOffice saves only if it exists
            return method.equals("PROPFIND") ? Multistatus.answer(Multistatus.ofPropfind(http).folder(urls.href("")))
                    : Answer.of(200);
        }
        return answer(methods.request(http, caller, urls, urls.requestPath(http)), address);
    }

    private Answer answer(DavRequest request, Address address) throws IOException {
        return switch (request.http().getMethod()) {
            case "GET" -> methods.get(request, version -> addresses.noteRead(address, version));
            case "PUT" -> methods.put(request, current -> requireSeen(current, address),
                    version -> addresses.noteWritten(address, version));
            case "LOCK" -> lock(request, address);
            case "UNLOCK" -> unlock(request, address);
            default -> methods.answer(request);
        };
    }

    private Answer lock(DavRequest request, Address address) throws IOException {
        Answer answer = methods.answer(request);
        answer.header(LockMethods.TOKEN_HEADER).flatMap(LockMethods::token)
                .ifPresent(token -> addresses.noteLocked(address, token));
        return answer;
    }

    private Answer unlock(DavRequest request, Address address) throws IOException {
        Answer answer = methods.answer(request);
        request.header(LockMethods.TOKEN_HEADER).flatMap(LockMethods::token).filter(_ -> answer.status() == 204)
                .ifPresent(token -> addresses.noteUnlocked(address, token));
        return answer;
    }

    private static FilePath requireName(String name, Address address, FilePath file) {
        if (!name.equals(address.name())) {
            throw FILE_NOT_FOUND.because("this address is only for the file '" + address.name() + "'");
        }
        return file;
    }

    private static void requireSeen(Optional<FileVersion> current, Address address) {
        if (!current.map(version -> version.object().tag()).equals(address.seenTag())) {
            throw PRECONDITION_FAILED.because("the file has changed since you opened it; save your changes on your "
                    + "computer, and open the file from the browser again");
        }
    }
}
