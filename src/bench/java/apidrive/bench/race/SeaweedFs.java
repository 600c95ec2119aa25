package apidrive.bench.race;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.testing.Ports;

/** SeaweedFS with master, volume server, filer and S3 gateway in one process, without telemetry. */
final class SeaweedFs extends OtherServer {
    private static final String IDENTITIES = """
            {"identities": [{"name": "race", "actions": ["Admin", "Read", "Write", "List"],
                             "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}""";

    SeaweedFs(Path parent) {
        super("SeaweedFS", "weed", parent);
    }

    @Override
    void startServers() throws IOException {
        Path identities = Files.writeString(folder.resolve("s3.json"), IDENTITIES.formatted(key.key(), key.secret()));
        List<String> command = new ArrayList<>(List.of(program(), "-logdir=" + folder, "server", "-dir=" + folder,
                "-ip=127.0.0.1", "-ip.bind=127.0.0.1", "-master.telemetry=false", "-volume.max=100",
                "-volume.preStopSeconds=0", "-filer", "-filer.localSocket=" + folder.resolve("filer.socket"), "-s3",
                "-s3.config=" + identities, "-s3.localSocket=" + folder.resolve("s3.socket"), "-s3.port=" + port,
                "-s3.port.grpc=" + Ports.next(), "-s3.port.iceberg=0"));
        for (String part : List.of("master", "volume", "filer")) {
            command.addAll(List.of("-" + part + ".port=" + Ports.next(), "-" + part + ".port.grpc=" + Ports.next()));
        }
        launch(port, Map.of("HOME", folder.toString()), command);
    }

    @Override
    String flushes() {
        return "nothing";
    }
}
