package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** MinIO with one drive and its defaults, but without console, update check and call-home. */
final class Minio extends OtherServer {
    static final String NAME = "MinIO";

    Minio(Path parent) {
        super(NAME, "minio", parent);
    }

    @Override
    void startServers() throws IOException {
        launch(port, Map.of("MINIO_ROOT_USER", key.key(), "MINIO_ROOT_PASSWORD", key.secret(), "MINIO_UPDATE", "off",
                "MINIO_BROWSER", "off", "MINIO_CALLHOME_ENABLE", "off", "HOME", folder.toString()),
                List.of(program(), "server", "--quiet", "--address", "127.0.0.1:" + port,
                        folder.resolve("data").toString()));
    }

    @Override
    String flushes() {
        return "the file, but not its folder";
    }
}
