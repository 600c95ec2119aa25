package apidrive.common.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import apidrive.common.config.NodeConfig;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends e-mails by SMTP in the background, one at a time. A failure is logged and not retried. Thread-safe. */
public final class Mailer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Mailer.class);
    private static final int MAX_WAITING = 1_000;
    private static final String TIMEOUT_MILLIS = "20000";
    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");

    private final NodeConfig.Smtp smtp;
    private final Session session;
    private final ThreadPoolExecutor executor = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING), task -> new Thread(task, "apidrive-mail"));

    public Mailer(NodeConfig.Smtp smtp) {
        this.smtp = smtp;
        boolean isTls = smtp.url().getScheme().equals("smtps");
        String needsStartTls = String.valueOf(!isTls && !LOOPBACK.contains(smtp.url().getHost()));
        Properties properties = new Properties();
        properties.putAll(Map.of("mail.from", smtp.from(),
                "mail.smtp.host", smtp.url().getHost(), "mail.smtp.port", String.valueOf(smtp.url().getPort()),
                "mail.smtp.ssl.enable", String.valueOf(isTls), "mail.smtp.ssl.checkserveridentity", "true",
                "mail.smtp.starttls.enable", needsStartTls, "mail.smtp.starttls.required", needsStartTls,
                "mail.smtp.connectiontimeout", TIMEOUT_MILLIS, "mail.smtp.timeout", TIMEOUT_MILLIS));
        this.session = Session.getInstance(properties);
    }

    /** Calls {@code mail} later, and sends its result. Returns false if too many e-mails are waiting. */
    public boolean offer(Supplier<Optional<Mail>> mail) {
        try {
            executor.execute(() -> send(mail));
            return true;
        } catch (RejectedExecutionException e) {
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

    private void send(Supplier<Optional<Mail>> supplier) {
        try {
            Optional<Mail> mail = supplier.get();
            if (mail.isPresent()) {
                Transport.send(message(mail.get()), smtp.url().getUserInfo(), smtp.password());
            }
        } catch (MessagingException | RuntimeException e) {
            LOG.warn("e-mail not sent server={} cause={}", smtp.url().getHost(), e.getMessage());
        }
    }

    private MimeMessage message(Mail mail) throws MessagingException {
        MimeMessage message = new MimeMessage(session);
        message.setFrom(smtp.from());
        message.setRecipients(Message.RecipientType.TO, mail.to());
        message.setSubject(mail.subject(), UTF_8.name());
        message.setHeader("Auto-Submitted", "auto-generated");  // RFC 3834 §5
        message.setContent(new MimeMultipart("alternative", part(mail.text(), "plain"), part(mail.html(), "html")));
        return message;
    }

    private static MimeBodyPart part(String text, String subtype) throws MessagingException {
        MimeBodyPart part = new MimeBodyPart();
        part.setText(text, UTF_8.name(), subtype);
        return part;
    }
}
