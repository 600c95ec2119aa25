package apidrive.legacy.hifadhi;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the clients in {@code src/test/python}, which follow the descriptions of the protocols and not this code. */
class IndependentClientsIT {
    private static TestInstance kalahari;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        kalahari = TestInstance.start("Kalahari");
    }

    @AfterAll
    static void stop() {
        kalahari.close();
    }

    @Test
    void the_hifadhi_client_passes() throws Exception {
        try (TestInstance sahara = TestInstance.start("Sahara", "GOSSIP_INSTANCE", kalahari.address())) {
            run("hifadhi_client.py", Map.of("GOSSIP_URL", url(kalahari), "MEMBER_URL", url(sahara.awaitRegistration()),
                    "SHARD_KEY", TestInstance.KEY));
        }
    }

    @Test
    void the_cloudstrype_client_passes() throws Exception {
        run("cloudstrype_client.py", Map.of("BASE_URL", url(kalahari), "USERNAME", "ada", "PASSWORD", PASSWORD,
                "JWT", jwtOfNewAccount("ada"), "OTHER_JWT", jwtOfNewAccount("bob")));
    }

    private void run(String client, Map<String, String> environment) throws IOException, InterruptedException {
        Path output = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder("python3", "src/test/python/" + client).redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
            assertThat(Files.readString(output)).doesNotContain("skipped");
        } finally {
            process.destroyForcibly();
        }
    }

    private static String jwtOfNewAccount(String name) {
        return invite(administrator(kalahari.node()), name)
                .ok("POST", "/api/drive/jwt", "Name", name, "Password", PASSWORD).text("AccessToken").orElseThrow();
    }

    private static String url(TestInstance instance) {
        return instance.node().uri("").toString();
    }
}
