package apidrive.common.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import apidrive.common.brand.Brand;
import apidrive.common.config.NodeConfig;
import com.google.common.base.Throwables;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends e-mails by SMTP. A failure is logged and reported, and not retried. Thread-safe. */
public final class Mailer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);
    private static final int MAX_WAITING = 1_000;
    private static final int MAX_FAILURE_LENGTH = 300;  // characters
    private static final String TIMEOUT_MILLIS = "15000";
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    /** Hears the outcome of each e-mail. {@code failure} is empty if the mail server has accepted it. */
    @FunctionalInterface
    public interface Listener {
        void record(String recipient, Optional<String> failure);
    }

    private final Supplier<Optional<NodeConfig.Smtp>> server;
    private final Listener listener;
    private final Supplier<Brand> brand;
    private final URI url;
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING), task -> new Thread(task, "apidrive-mail"));

    /** Asks {@code server} and {@code brand} for each e-mail, so both can change. {@code url} is the drive's. */
    public Mailer(Supplier<Optional<NodeConfig.Smtp>> server, Listener listener, Supplier<Brand> brand, URI url) {
        this.server = server;
        this.listener = listener;
        this.brand = brand;
        this.url = url;
    }

    /** The name by which e-mails call the drive. */
    public String driveName() {
        return brand.get().name();
    }

    /** Whether a mail server is set. The caller must hold no database connection. */
    public boolean hasServer() {
        return server.get().isPresent();
    }

    /** Sends an e-mail and waits; returns why it failed, or empty. The caller must hold no database connection. */
    public Optional<String> send(Mail mail) {
        return server.get().map(smtp -> send(mail, smtp)).orElse(Optional.of("no mail server is set"));
    }

    /** Calls {@code mail} later, and sends its result. Returns false if too many e-mails are waiting. */
    public boolean offer(Supplier<Optional<Mail>> mail) {
        try {
            executor.execute(() -> sendInBackground(mail));
            return true;
        } catch (RejectedExecutionException _) {
            LOG.warn("e-mail not sent: too many are waiting");
            return false;
        }
    }

    @Override
    public void close() {
        int unsent = executor.shutdownNow().size();
        if (unsent > 0) {
            LOG.warn("e-mails not sent because the node is stopping count={}", unsent);
        }
    }

    private Optional<String> send(Mail mail, NodeConfig.Smtp smtp) {
        Optional<String> failure = Optional.empty();
        try {
            Transport.send(message(mail, smtp, brand.get()), smtp.url().getUserInfo(), smtp.password());
        } catch (MessagingException e) {
            failure = Optional.of(describe(e, smtp.server()));
            LOG.warn("e-mail not sent server={} cause={}", smtp.server(), failure.get());
        }
        listener.record(mail.to(), failure);
        return failure;
    }

    private void sendInBackground(Supplier<Optional<Mail>> mail) {
        try {
            mail.get().ifPresent(this::send);
        } catch (RuntimeException e) {
            LOG.warn("e-mail not written, or its outcome not recorded cause={}", e.getMessage());
        }
    }

    /** The innermost cause has the answer of the server, or what is wrong with the connection. */
    private static String describe(MessagingException failure, String server) {
        Throwable cause = Throwables.getRootCause(failure);
        String step = failure instanceof AuthenticationFailedException ? " refused the user or its password: "
                : cause instanceof UnknownHostException ? " has an unknown host: " : " did not take the e-mail: ";
        String text = (server + step + cause.getMessage()).strip().replaceAll("\\p{Cntrl}", " ");
        return text.substring(0, Math.min(text.length(), MAX_FAILURE_LENGTH));
    }

    private static Session session(NodeConfig.Smtp smtp) {
        boolean isTls = smtp.url().getScheme().equals("smtps");
        String needsStartTls = String.valueOf(!isTls && !LOOPBACK.contains(smtp.url().getHost()));
        Properties properties = new Properties();
        properties.putAll(Map.of("mail.from", smtp.from(),
                "mail.smtp.host", smtp.url().getHost(), "mail.smtp.port", String.valueOf(smtp.url().getPort()),
                "mail.smtp.ssl.enable", String.valueOf(isTls), "mail.smtp.ssl.checkserveridentity", "true",
                "mail.smtp.starttls.enable", needsStartTls, "mail.smtp.starttls.required", needsStartTls,
                "mail.smtp.connectiontimeout", TIMEOUT_MILLIS,
                "mail.smtp.socketFactory", new SmtpSockets(), "mail.smtp.socketFactory.fallback", "false"));
        return Session.getInstance(properties);
    }

    private MimeMessage message(Mail mail, NodeConfig.Smtp smtp, Brand shown) throws MessagingException {
        MimeMessage message = new MimeMessage(session(smtp));
        message.setFrom(smtp.from());
        message.setRecipients(Message.RecipientType.TO, mail.to());
        message.setSubject(mail.subject(), UTF_8.name());
        message.setHeader("Auto-Submitted", "auto-generated");  // RFC 3834 §5
        message.setContent(new MimeMultipart("alternative", part(mail.text(shown), "plain"),
                part(mail.html(shown, url), "html")));
        return message;
    }

    private static MimeBodyPart part(String text, String subtype) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(text, UTF_8.name(), subtype);
        return part;
    }
}
