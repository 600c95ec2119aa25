package apidrive.common.tls;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

import apidrive.common.config.TlsFiles;
import apidrive.common.job.Job;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reloads a certificate, and warns before it expires. While its files are unusable, the last one stays in use. */
public final class CertificateJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
    private static final Duration MAX_NOTICE = Duration.ofDays(14);
    /** The warning waits for the last quarter of the lifetime, because ACME clients renew when a third is left. */
    private static final int NOTICE_DIVISOR = 4;

    private final TlsFiles files;
    private volatile ServerCertificate current;
    private String lastFailure = "";
    private Instant nextWarning = Instant.MIN;

    /** Reads the files. Throws {@link IllegalStateException} with a message for the operator if they are unusable. */
    public CertificateJob(TlsFiles files) {
        this.files = files;
        try {
            this.current = PemFiles.read(files);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "APIDRIVE_TLS_CERTIFICATE_FILE and APIDRIVE_TLS_KEY_FILE cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns the certificate for a new connection: the same object until it is replaced. Thread-safe. */
    public ServerCertificate current() {
        return current;
    }

    @Override
    public String name() {
        return "certificate";
    }

    @Override
    public String description() {
        return "Reloads the TLS certificate when its files change.";
    }

    @Override
    public Duration step(Instant now) {
        try {
            reload(now);
            lastFailure = "";
        } catch (IOException e) {
            if (!e.getMessage().equals(lastFailure)) {
                LOG.warn("TLS certificate not reloaded, the previous one stays in use cause={}", e.getMessage());
            }
            lastFailure = e.getMessage();
        }
        if (!now.isBefore(nextWarning) && isNearExpiry(now)) {
            LOG.warn("TLS certificate {}, renew it file={} expires={}", now.isAfter(current.expiresAt())
                    ? "has expired" : "expires soon", files.certificate(), current.expiresAt());
            nextWarning = now.plus(WARNING_INTERVAL);
        }
        return INTERVAL;
    }

    private void reload(Instant now) throws IOException {
        ServerCertificate found = PemFiles.read(files);
        if (found.chain().equals(current.chain())) {
            return;
        }
        if (now.isBefore(validFrom(found)) || now.isAfter(found.expiresAt())) {
            throw new IOException(files.certificate() + " is valid only from " + validFrom(found) + " to "
                    + found.expiresAt());
        }
        current = found;
        nextWarning = now;
        LOG.info("TLS certificate reloaded file={} expires={}", files.certificate(), found.expiresAt());
    }

    private boolean isNearExpiry(Instant now) {
        Duration left = Duration.between(now, current.expiresAt());
        Duration lifetime = Duration.between(validFrom(current), current.expiresAt());
        return left.compareTo(MAX_NOTICE) < 0 && left.compareTo(lifetime.dividedBy(NOTICE_DIVISOR)) < 0;
    }

    private static Instant validFrom(ServerCertificate certificate) {
        return certificate.chain().get(0).getNotBefore().toInstant();
    }
}
