package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HexFormat;

import apidrive.DocumentedCommands;
import apidrive.testing.Ports;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the packaged WAR with a certificate from a private CA. {@code ops/test/https} does so with three nodes. */
class HttpsIT {
    private static final String ISSUE = """
            key='-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes'
            openssl req -x509 $key -subj /CN=root -keyout ca.key -out ca.pem
            openssl req -x509 $key -subj /CN=middle -CA ca.pem -CAkey ca.key -keyout middle.key -out middle.pem
            openssl req -x509 $key -subj /CN=node -CA middle.pem -CAkey middle.key -keyout key.pem \\
              -addext 'subjectAltName=DNS:localhost,DNS:*.s3.localhost' | cat - middle.pem > chain.pem""";

    @TempDir
    private Path folder;
    private final int port = Ports.next();
    private final int sosPort = Ports.next();

    @Test
    void serves_all_ports_with_https_and_reloads_the_certificate() throws Exception {
        run(ISSUE);
        try (WarProcess node = WarProcess.start(folder.resolve("log"), "--port", "" + port, "--data", folder + "/data",
                "--tls-certificate-file", folder + "/chain.pem", "--tls-key-file", folder + "/key.pem",
                "--port-protocols", sosPort + "=sos-blob", "--s3-domain", "s3.localhost")) {
            assertThat(node.awaitUrl()).hasScheme("https");
            String token = node.awaitOutput("https://localhost:" + port + "/admin/#")
                    .replaceAll("(?s).*/admin/#(\\S+).*", "$1");
            assertThat(run("get -i --json '{\"Token\":\"" + token + "\"}' $url/api/admin/session"))
                    .contains("; Secure");
            assertThat(run("get https://localhost:" + sosPort + "/alive")).isEqualTo("alive");
            assertThat(run("get https://none.s3.localhost:" + port + "/file")).contains("<Error>");
            run("get --fail --insecure https://127.0.0.1:" + port + "/health/live");
            assertIgnoresExtensionsWithNames();

            run(ISSUE);

            node.awaitOutput("TLS certificate reloaded");
            run("SSL_CERT_FILE=ca.pem " + Path.of(System.getProperty("java.home"), "bin", "java") + " -jar "
                    + Path.of(System.getProperty("apidrive-test.war")).toAbsolutePath() + " slots --server $url");
            assertThat(node.output()).doesNotContain("certificate is not for");
        }
    }

    /** Java would answer each of these empty extensions with an alert, if it parsed them. */
    private void assertIgnoresExtensionsWithNames() throws IOException {
        String extensions = "002b0003020304" + "000a00040002001d" + "000d0006000404030804"  // TLS 1.3 and algorithms
                + "003300020000"  // no key share, so the answer is a hello that asks for one
                + "00000000"  // server_name
                + "00050000" + "00110000" + "002f0000";  // status_request, its version 2, certificate_authorities
        String hello = "0303" + "00".repeat(32) + "00" + "00021301" + "0100" + withLength(extensions);
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(HexFormat.of().parseHex("160301" + withLength("0100" + withLength(hello))));
            assertThat(socket.getInputStream().read()).as("a handshake record, not an alert").isEqualTo(22);
        }
    }

    private static String withLength(String hex) {
        return "%04x".formatted(hex.length() / 2) + hex;
    }

    private String run(String script) throws Exception {
        return DocumentedCommands.run(folder, "url=https://localhost:" + port,
                "get() { curl -sS --noproxy '*' --cacert ca.pem \"$@\"; }", script);
    }
}
