package apidrive.backup.keys;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import apidrive.app.TestNode;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.JoinToken;
import apidrive.common.config.KeyFile;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Settings;
import apidrive.common.job.Background;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.MasterKey;
import apidrive.testing.TestClient;
import apidrive.testing.TestFactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator replaces both keys on two of three running nodes, and so expels the third. */
class KeyReplacementIT {
    private static final String FILES = "/api/drive/files/ada/";
    private static final String SECRETS = """
            SELECT encrypted_key FROM directory.identity UNION ALL SELECT secret FROM directory.share
             UNION ALL SELECT secret FROM directory.second_factor
             UNION ALL SELECT secret_key FROM directory.backup_plan
             UNION ALL SELECT password FROM directory.mail_server
             UNION ALL SELECT secret FROM directory.imported_secret
             UNION ALL SELECT encrypted_secret FROM directory.credential WHERE encrypted_secret IS NOT NULL""";

    @TempDir
    private Path folder;

    @Test
    void the_expelled_node_is_refused_while_clients_see_no_error() throws Exception {
        try (TestNode a = start("a", ""); TestNode b = start("b", token(a)); TestNode c = start("c", token(a))) {
            TestClient admin = adminSession(a);
            TestClient ada = invite(administrator(a), "ada");
            await().until(() -> TestClient.of(b).get("/api/drive/servers?state=active").documents().size() == 3);
            administrator(a).ok("PUT", "/api/admin/mail", "SmtpUrl", "smtp://drive@127.0.0.1:1", "Password", "secret",
                    "From", "drive@example.org");
            ada.put(FILES + "shared", "text").is(201);
            ada.ok("POST", "/api/drive/shares", "Space", "ada", "Path", "shared");
            ada.ok("POST", "/api/drive/account/credentials", "Name", "backup", "Kind", "access-key");
            admin.ok("PUT", "backup-plan", "Maker", "dba");
            admin.ok("PUT", "import/people/oc1/account", "Id", "bob", "Name", "bob", "DisplayName", "Bob");
            admin.ok("PUT", "import/people/oc1/devices", "Id", "bob", "Secret", "secret", "Devices",
                    List.of(new Document().with("Name", "laptop").with("Hash", "0".repeat(128))));
            TestFactor.setUp(a, ada);
            admin.post("master-key/saved").is(204);
            assertThat(admin.get("master-key").text()).contains("\"IsSaved\":true");
            JoinToken oldToken = JoinToken.parse(token(a)).orElseThrow();
            AtomicBoolean isDone = new AtomicBoolean();
            CompletableFuture<Void> load = Background.run(() -> writeAndRead(ada, ada.at(b), isDone));
            KeyReplacement keys = new KeyReplacement(config("a", a), List.of(c.uri("").toString()));

            keys.add();
            assertThatThrownBy(keys::use).as("before the files are copied").hasMessageContaining(b.uri("").toString());
            copyKeys();
            repeatUntilAccepted(keys::use);
            assertThatThrownBy(keys::retire).hasMessageContaining(b.uri("").toString());
            copyKeys();
            repeatUntilAccepted(keys::retire);
            copyKeys();
            await().until(() -> keys.status().endsWith("accepts no others."));
            isDone.set(true);
            load.get();

            MasterKey master = NodeKeys.read(config("a", a)).master().orElseThrow();
            assertThat(master.ring().all()).hasSize(1);
            assertThat(a.directory().texts(SECRETS)).hasSize(7).allMatch(secret -> master.decrypt(secret).isPresent());
            assertThat(admin.get("master-key").text()).contains("\"IsSaved\":false");
            assertThatThrownBy(new KeyReplacement(config("c", a), List.of())::status).as("the old network key")
                    .hasMessageContaining("No server with these keys");
            assertThatThrownBy(() -> new JoinClient(oldToken, NodeKey.generate(new SecureRandom()))
                    .redeem(List.of(a.uri("")), Duration.ZERO)).hasMessageContaining("is unknown");
            await().until(() -> ada.at(c).get(FILES + "shared").text().contains("another master key"));
            assertThat(folder.resolve("a")).isDirectoryContaining("glob:**/master.key.*.old");
        }
    }

    private static void writeAndRead(TestClient writer, TestClient reader, AtomicBoolean isDone) {
        for (int number = 0; !isDone.get(); number++) {
            writer.put(FILES + number, "file " + number).is(201);
            assertThat(reader.read(FILES + number)).isEqualTo("file " + number);
        }
    }

    private static void repeatUntilAccepted(Supplier<String> step) {
        await().pollInterval(Duration.ofMillis(300)).ignoreException(IllegalStateException.class)
                .until(() -> !step.get().isEmpty());
    }

    private void copyKeys() throws IOException {
        for (String name : List.of("network.key", "master.key")) {
            SecretFile.replace(folder.resolve("b").resolve(name), KeyFile.read(folder.resolve("a").resolve(name)));
        }
    }

    private TestNode start(String name, String join) {
        return TestNode.start(Map.of("data", folder.resolve(name).toString(), "join", join,
                "allow-private-peers", "true", "gossip-period", "PT0.5S"));
    }

    private static String token(TestNode node) {
        return adminSession(node).post("join-tokens").ok().text("Token").orElseThrow();
    }

    /** The settings of a command that has the key files of {@code name}, and calls {@code node}. */
    private NodeConfig config(String name, TestNode node) {
        return ConfigReader.read(Settings.of(new Properties(),
                Map.of("APIDRIVE_DATA", folder.resolve(name).toString(), "APIDRIVE_URL", node.uri("").toString())));
    }
}
