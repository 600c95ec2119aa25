package apidrive.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import org.awaitility.Awaitility;

/** A real SMTP server on loopback, which keeps all e-mails. */
public final class TestMailServer implements AutoCloseable {
    private final ServerSetup setup = new ServerSetup(Ports.next(), "127.0.0.1", "smtp");
    private final GreenMail server;

    public TestMailServer() {
        setup.setServerStartupTimeout(20_000);
        server = new GreenMail(setup);
        server.start();
    }

    /** The settings of a node that uses this server. */
    public Map<String, String> settings() {
        return Map.of("smtp-url", "smtp://" + address(), "smtp-from", "drive@example.org");
    }

    /** The host and the port. */
    public String address() {
        return "127.0.0.1:" + setup.getPort();
    }

    /** Lets a user sign in. Clients that do not sign in can still send. */
    public void addUser(String name, String password) {
        server.setUser(name, password);
    }

    /** Returns the e-mails to an address, oldest first. */
    public List<MimeMessage> messagesTo(String address) throws MessagingException {
        List<MimeMessage> messages = new ArrayList<>();
        for (MimeMessage message : server.getReceivedMessages()) {
            if (message.getAllRecipients()[0].toString().equals(address)) {
                messages.add(message);
            }
        }
        return messages;
    }

    /** Returns the plain texts of the e-mails to an address, oldest first. */
    public List<String> textsTo(String address) {
        List<String> texts = new ArrayList<>();
        try {
            for (MimeMessage message : messagesTo(address)) {
                texts.add(((Multipart) message.getContent()).getBodyPart(0).getContent().toString());
            }
        } catch (MessagingException | IOException e) {
            throw new IllegalStateException(e);
        }
        return texts;
    }

    /** Waits for the first e-mail to an address, and returns its plain text. */
    public String awaitTextTo(String address) {
        return Awaitility.await().until(() -> textsTo(address), texts -> !texts.isEmpty()).get(0);
    }

    @Override
    public void close() {
        server.stop();
    }
}
