package apidrive.api.sync;

import java.util.function.Supplier;

import apidrive.common.wire.NodeId;
import apidrive.directory.protocols.dav.Resource;
import apidrive.http.Answer;
import com.google.common.base.Strings;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Writes the long id of a file, such as {@code 00000435oc1f0e5a77b2}: its number, and a mark of the drive. The iOS app
 * takes the number from before the letters {@code oc}, and keeps the files of all its drives by this id.
 *
 * <p>The desktop app gets the plain number, which its journal has always had. It recognizes a rename by the id. With a
 * new one, it would download a renamed folder again, and send the edits in it to the old path. Thread-safe.
 *
 * @param directory returns the id of the directory, which all nodes and restores share
 */
public record FileIds(Supplier<NodeId> directory) {
    private static final String HEADER = "OC-FileId";
    private static final int MARK_DIGITS = 10;  // as in Nextcloud

    /**
     * Returns the id of an entry for the app that has sent a request. The desktop app also gets the mark of a copy. It
     * would otherwise take the copy for the renamed original, and send its waiting edits to whoever has the copy.
     */
    public String of(Resource entry, HttpServletRequest http) {
        return entry.copyMark().filter(_ -> SyncCall.isFromDesktop(http)).map(mark -> entry.id() + "oc" + mark)
                .orElseGet(() -> of(entry.id(), http));
    }

    private String of(long number, HttpServletRequest http) {
        return SyncCall.isFromDesktop(http) ? Long.toString(number) : Strings.padStart(Long.toString(number), 8, '0')
                + "oc" + directory.get().toString().replace("-", "").substring(0, MARK_DIGITS);
    }

    /** Returns the digits of a long id that an app has sent, and any other text as it is. */
    public static String withoutDrive(String id) {
        return id.replaceFirst("(?<=\\d)oc\\w{1,32}$", "");
    }

    /** Replaces the number in the header of an answer by the id. */
    void applyTo(Answer answer, HttpServletRequest http) {
        answer.header(HEADER).ifPresent(number -> answer.with(HEADER, of(Long.parseLong(number), http)));
    }
}
