package apidrive.api.files;

import apidrive.api.dav.OneFile;
import apidrive.common.wire.Document;
import apidrive.directory.features.lock.Locks;
import apidrive.directory.people.credential.FileAddresses;
import apidrive.drive.Drive;
import apidrive.http.Answer;
import apidrive.http.auth.Authenticator;

/**
 * Serves the requests with which a person begins and ends the work on a file: {@code lock}, {@code unlock} and
 * {@code address}.
 */
public record OpeningRoutes(Locks locks, FileAddresses addresses, Authenticator authenticator) {
    Answer lock(FileRequest request, Drive drive) {
        request.allowOnly("lock");
        return request.answer(FileDocuments.lock(
                locks.lockForPerson(request.path(), drive.caller(), request.condition()), drive.caller(), true));
    }

    Answer unlock(FileRequest request, Drive drive) {
        request.allowOnly("unlock");
        locks.unlock(request.path(), drive.caller());
        return Answer.of(204);
    }

    Answer address(FileRequest request, Drive drive) {
        request.allowOnly("address");
        FileAddresses.Created address = addresses.create(request.path(), drive.caller(), true);
        String url = OneFile.url(authenticator.driveUrl(request.http()), address);
        return request.answer(new Document().with("Url", url).with("Expires", address.endsAt())
                .with("IsWritable", address.isWritable())).with("Cache-Control", "no-store");
    }
}
