package apidrive.legacy.hifadhi;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.common.config.HifadhiConfig;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.version.MediaTypes;
import apidrive.directory.protocols.legacy.HifadhiSpace;

/** A file id, {@code instance@name}, which Hifadhi calls a "query string". Names that could be paths are refused. */
record QueryString(String instance, String name) {
    private static final Pattern NAME = Pattern.compile("(?!\\.\\.?$)[^/\\\\\\p{Cc}]+");
    private static final int MAX_NAME_BYTES = 255;  // original instances store the file on disk under this name

    QueryString {
        if (!HifadhiConfig.isInstanceName(instance)) {
            throw MALFORMED.because("Invalid instance name");
        }
        if (!NAME.matcher(name).matches() || name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
            throw MALFORMED.because("Invalid filename");
        }
    }

    static QueryString parse(String text) {
        String[] parts = text.split("@", 2);
        if (parts.length < 2) {
            throw MALFORMED.because("Invalid query string, expected instance@filename");
        }
        return new QueryString(parts[0], parts[1]);
    }

    /** The folder with the files of an instance. */
    static FilePath folder(String instance) {
        return FilePath.parse(HifadhiSpace.NAME, instance + "/");
    }

    FilePath path() {
        return folder(instance).resolve(name);
    }

    /** The name, and the media type of its extension. */
    Label label() {
        return new Label(MediaTypes.ofName(name), Optional.of(name));
    }

    /** Percent-encoded, for a path or a form. */
    String encoded() {
        return URLEncoder.encode(toString(), UTF_8).replace("+", "%20").replace("%40", "@");
    }

    @Override
    public String toString() {
        return instance + "@" + name;
    }
}
