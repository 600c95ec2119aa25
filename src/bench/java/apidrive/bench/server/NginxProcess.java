package apidrive.bench.server;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

import apidrive.bench.client.Endpoint;
import apidrive.bench.client.HttpConnection;
import apidrive.testing.Ports;

/** Debian's nginx, as a file server or as the proxy of a node. */
public final class NginxProcess implements Server {
    private static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final Path RECIPE = Path.of("ops/nginx/apidrive.conf");
    private static final String CONFIG = """
            daemon off;
            %1$s
            worker_processes auto;
            pid "%2$s/nginx.pid";
            error_log "%2$s/error.log" warn;
            events { worker_connections 8192; }
            http {
                access_log off;
                client_body_temp_path "%2$s/body";
                proxy_temp_path "%2$s/proxy";
                fastcgi_temp_path "%2$s/fastcgi";
                uwsgi_temp_path "%2$s/uwsgi";
                scgi_temp_path "%2$s/scgi";
                server {
                    listen 127.0.0.1:%3$d;
                    sendfile on;
                    tcp_nopush on;
                    keepalive_requests 1000000000;
                    client_max_body_size 1m;
                    client_body_buffer_size 128k;
                    location / { root "%2$s/files"; dav_methods PUT DELETE; }
                    location = /health { return 204; }
                }
                include "%2$s/*.site";
            }
            """;

    private final ServerProcess process;
    private final int port = Ports.next();

    /** Serves {@code folder/files} with the WebDAV module, which never flushes files. */
    NginxProcess(Path folder) throws Exception {
        Files.createDirectories(folder.resolve("files"));
        boolean root = "root".equals(System.getProperty("user.name"));
        Path config = Files.writeString(folder.resolve("nginx.conf"),
                CONFIG.formatted(root ? "user root;" : "", folder, port));
        process = new ServerProcess(folder.resolve("log"), Map.of(),
                List.of(PROGRAM.toString(), "-p", folder.toString(),
                "-e", folder.resolve("error.log").toString(), "-c", config.toString()));
        process.awaitAnswer(port, HttpConnection.get("/health"));
    }

    /** Starts an nginx with the recipe of {@code ops/nginx} in front of a node; returns its port for HTTPS. */
    public static Endpoint inFrontOf(Server node, Testbed testbed) throws Exception {
        Path folder = Files.createTempDirectory(testbed.folder(), "proxy");
        SSLContext tls = createCertificate(folder);
        int https = Ports.next();
        Files.writeString(folder.resolve("apidrive.site"), Files.readString(RECIPE).replaceAll("listen \\[.*", "")
                .replace("listen 80", "listen 127.0.0.1:" + Ports.next())
                .replace("listen 443", "listen 127.0.0.1:" + https)
                .replace("127.0.0.1:8080", "127.0.0.1:" + node.port())
                .replace("/etc/nginx/tls", folder.toString()).replace("/var/log/nginx", folder.toString()));
        testbed.push(new NginxProcess(folder));
        return new Endpoint(https, tls.getSocketFactory());
    }

    /** Writes a key and its certificate; returns a context that trusts it. */
    private static SSLContext createCertificate(Path folder) throws Exception {
        new ProcessBuilder("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost",
                "-keyout", "apidrive.key", "-out", "apidrive.crt")
                .directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start().waitFor();
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null);
        try (InputStream file = Files.newInputStream(folder.resolve("apidrive.crt"))) {
            trusted.setCertificateEntry("nginx", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return tls;
    }

    /** Returns the reason why nginx is unavailable; empty if it is installed. */
    public static Optional<String> missing() {
        return Files.isExecutable(PROGRAM) ? Optional.empty()
                : Optional.of("nginx is not installed (Debian's package nginx)");
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
