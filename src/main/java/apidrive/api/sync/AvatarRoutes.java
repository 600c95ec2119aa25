package apidrive.api.sync;

import static apidrive.common.problem.Problem.NOT_FOUND;

import java.awt.AWTError;
import java.awt.Color;
import java.awt.Font;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.features.share.Recipients;
import apidrive.http.Answer;
import apidrive.http.Conditions;
import apidrive.http.auth.Authenticator;

/**
 * Draws the initials of a person or group, in the colours of the pages. If the machine has no font for them, the
 * answer is 404, and the apps draw a picture of their own.
 */
public record AvatarRoutes(Recipients recipients) implements SyncRoutes {
    private static final Pattern NAME_AND_SIZE = Pattern.compile(".*?/avatars?/([^/]+)/(\\d{1,9})(?:\\.png|/dark)?");
    private static final int MIN_PIXELS = 16;
    private static final int MAX_PIXELS = 512;
    private static final Color BACKGROUND = new Color(0xdee8e6);
    private static final Color LETTERS = new Color(0x0d5f5a);

    @Override
    public Map<String, Route> routes() {
        return Map.of("/index.php/avatar/*", this::avatar, "/remote.php/dav/avatars/*", this::avatar);
    }

    /** A limited credential learns no display names. */
    private Answer avatar(SyncCall call) throws IOException {
        call.requireMethod("GET", "HEAD");
        Authenticator.admitLimited(call.http());
        Matcher path = NAME_AND_SIZE.matcher(call.path());
        if (call.caller().limit().isLimited() || !path.matches()) {
            throw missing();
        }
        String name = Authenticator.formerNames(call.http()).present(LowerCase.of(path.group(1)));
        String initials = recipients.named(List.of(name)).stream().map(found -> initials(found.displayName()))
                .findFirst().orElseThrow(AvatarRoutes::missing);
        int pixels = Math.clamp(Integer.parseInt(path.group(2)), MIN_PIXELS, MAX_PIXELS);
        String tag = "\"" + initials.hashCode() + "-" + pixels + "\"";
        if (Conditions.isNotModified(call.http(), tag)) {
            return Answer.of(304).with("ETag", tag);
        }
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(png)) {
            ImageIO.write(draw(initials, pixels), "png", out);
        }
        return Answer.of(200).body("image/png", png.toByteArray()).with("ETag", tag);
    }

    private static String initials(String displayName) {
        return UpperCase.of(Stream.of(displayName.split("\\s+")).filter(word -> !word.isEmpty()).limit(2)
                .map(word -> Character.toString(word.codePointAt(0))).collect(Collectors.joining()));
    }

    private static BufferedImage draw(String initials, int pixels) {
        Font font = fontFor(initials, pixels * 3 / 8).orElseThrow(AvatarRoutes::missing);
        BufferedImage image = new BufferedImage(pixels, pixels, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = image.createGraphics();
        pen.setBackground(BACKGROUND);
        pen.clearRect(0, 0, pixels, pixels);
        pen.setRenderingHint(RenderingHints.KEY_TEXT_ANTIALIASING, RenderingHints.VALUE_TEXT_ANTIALIAS_ON);
        pen.setColor(LETTERS);
        pen.setFont(font);
        pen.drawString(initials, (pixels - pen.getFontMetrics().stringWidth(initials)) / 2, pixels * 5 / 8);
        pen.dispose();
        return image;
    }

    private static Optional<Font> fontFor(String text, int size) {
        try {
            return Optional.of(new Font(Font.SANS_SERIF, Font.BOLD, size))
                    .filter(font -> font.canDisplayUpTo(text) < 0);
        } catch (RuntimeException | AWTError | InternalError | LinkageError noFonts) {
            return Optional.empty();  // what Java throws without fonts or their libraries depends on its version
        }
    }

    private static RuntimeException missing() {
        return NOT_FOUND.because("there is no such picture");
    }
}
