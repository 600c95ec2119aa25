package apidrive.common.config;

import java.nio.file.Path;

/** The PEM files with a node's certificate chain and its key. Both may be the same file. */
public record TlsFiles(Path certificate, Path key) {
}
