package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.util.List;

import apidrive.common.gate.RequestClass;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.people.account.RestrictedFolders;
import apidrive.drive.Drive;
import apidrive.http.Answer;
import apidrive.http.Bodies;
import apidrive.http.Fields;

/** Serves the requests with the parameters {@code restrict} and {@code unrestrict}. */
public record RestrictRoutes(RestrictedFolders folders) {
    private static final int MAX_BODY_BYTES = 64 << 10;  // several thousand names

    Answer restrict(FileRequest request, Drive drive) throws IOException {
        request.allowOnly("restrict");
        drive.admission().moveTo(RequestClass.HEAVY);
        byte[] body = Bodies.read(request.http().getInputStream(), -1, MAX_BODY_BYTES);
        List<String> members = new Fields(Format.JSON.readDocument(body)).only("Members").texts("Members")
                .orElseThrow(() -> MALFORMED.because("Members must list the people who keep the folder"));
        return request.answer(new Document().with("Group", folders.restrict(request.path(), members, drive.caller())));
    }

    Answer unrestrict(FileRequest request, Drive drive) {
        request.allowOnly("unrestrict");
        drive.admission().moveTo(RequestClass.HEAVY);
        FilePath path = folders.unrestrict(request.path(), drive.caller());
        return request.answer(new Document().with("Group", path.space()).with("Path", path.toString()));
    }
}
