package apidrive.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

import apidrive.DocumentedCommands;
import apidrive.common.config.TlsFiles;
import apidrive.testing.LogRecorder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates and keys as OpenSSL writes them. */
class CertificateJobIT {
    @TempDir
    private Path folder;

    @BeforeEach
    void createCertificates() throws Exception {
        run("""
                for name in old new; do
                  openssl ecparam -genkey -name secp384r1 -out $name.key
                  openssl req -x509 -days 90 -key $name.key -subj /CN=$name -out $name.pem
                done
                ln -s old.pem live.pem; ln -s old.key live.key""");
    }

    @Test
    void reads_each_key_format_and_a_file_with_key_and_chain() throws Exception {
        run("""
                for name in rsa ed25519; do
                  openssl req -x509 -newkey $name -nodes -keyout $name.key -subj /CN=$name -out $name.pem
                done
                openssl rsa -traditional -in rsa.key -out pkcs1.key
                openssl pkey -in old.key | cat - old.pem new.pem > all.pem""");

        assertThat(job("rsa.pem", "pkcs1.key").current()).isEqualTo(job("rsa.pem", "rsa.key").current());
        assertThat(job("ed25519.pem", "ed25519.key").current()).hasToString("CN=ed25519");
        assertThat(job("old.pem", "old.key").current()).as("SEC 1").hasToString("CN=old");
        assertThat(job("all.pem", "all.pem").current().chain()).hasSize(2);
    }

    @Test
    void reads_the_certificate_of_the_documented_private_ca() throws Exception {
        run("name=a.example.org\n" + DocumentedCommands.blocks("operate/https.md").get(3));

        assertThat(job("a.example.org.pem", "a.example.org.key").current()).hasToString("CN=a.example.org");
    }

    @Test
    void names_the_file_that_cannot_be_used() throws Exception {
        run("for form in pkey ec; do openssl $form -aes256 -passout pass:secret -in old.key -out $form.key; done");

        assertThatThrownBy(() -> job("old.pem", "none.key")).hasMessageContaining("none.key does not exist");
        assertThatThrownBy(() -> job("old.key", "old.pem")).hasMessageContainingAll("old.key", "BEGIN CERTIFICATE");
        assertThatThrownBy(() -> job("old.pem", "new.key")).hasMessageContaining("new.key does not belong");
        assertThatThrownBy(() -> job("old.pem", "pkey.key")).hasMessageContaining("passphrase");
        assertThatThrownBy(() -> job("old.pem", "ec.key")).hasMessageContaining("passphrase");
    }

    @Test
    void keeps_the_old_certificate_until_the_new_pair_is_complete_and_valid() throws Exception {
        CertificateJob job = job("live.pem", "live.key");
        for (String change : List.of("ln -sf new.pem live.pem", "rm live.key", "head -c 200 new.key > live.key")) {
            run(change);
            assertThat(logOfSteps(job, 0, 0)).singleElement().asString().contains("not reloaded", "live.key");
            assertThat(job.current()).hasToString("CN=old");
        }
        run("ln -sf new.key live.key");
        logOfSteps(job, -1);
        assertThat(job.current()).as("not valid yet").hasToString("CN=old");

        job.step(Instant.now());

        assertThat(job.current()).hasToString("CN=new");
    }

    @Test
    void warns_daily_from_two_weeks_before_the_expiry() {
        CertificateJob job = job("old.pem", "old.key");

        assertThat(logOfSteps(job, 0, 75)).isEmpty();
        assertThat(logOfSteps(job, 77, 77, 78, 91)).hasSize(3).last().asString().contains("has expired");
    }

    private static List<String> logOfSteps(CertificateJob job, int... daysFromNow) {
        try (LogRecorder log = new LogRecorder()) {
            for (int days : daysFromNow) {
                job.step(Instant.now().plus(Duration.ofDays(days)));
            }
            return log.lines().stream().filter(line -> line.startsWith("TLS certificate")).toList();
        }
    }

    private CertificateJob job(String certificate, String key) {
        return new CertificateJob(new TlsFiles(folder.resolve(certificate), folder.resolve(key)));
    }

    private void run(String script) throws Exception {
        DocumentedCommands.run(folder, script);
    }
}
