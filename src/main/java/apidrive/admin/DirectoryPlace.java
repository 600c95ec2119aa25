package apidrive.admin;

import static apidrive.problem.Problem.FORBIDDEN;

import java.net.URI;
import java.util.Optional;

/** Where the directory is. Administrators change files on the node that has it. */
public record DirectoryPlace(Optional<URI> otherNode) {
    /** Throws FORBIDDEN if another node has the directory. */
    void requireHere() {
        otherNode.ifPresent(url -> {
            throw FORBIDDEN.because("the files of this network are on " + url + "; send this request there");
        });
    }
}
