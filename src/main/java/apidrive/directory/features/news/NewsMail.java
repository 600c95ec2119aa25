package apidrive.directory.features.news;

import java.net.URI;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.common.mail.Mail;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.share.Share;

/**
 * Writes the e-mail about news. Colleagues and strangers choose the names in it. So the subject has none, and in the
 * text each is short, stands in quotation marks that it cannot close, and cannot become a link.
 */
final class NewsMail {
    private static final int MAX_ITEMS = 5;  // of each kind
    private static final int MAX_NAME = 40;  // characters

    private NewsMail() {
    }

    /** {@code url} is the base URL of the drive; {@code spaces} are the {@link News#spaces}. */
    static Mail of(News news, Map<String, String> spaces, String to, URI url) {
        List<String> paragraphs = new ArrayList<>();
        if (!news.shares().isEmpty()) {
            paragraphs.add(lines(news.shares().stream().map(item -> line(item, spaces)).toList()));
            paragraphs.add(url + "/drive/#received");
        }
        if (!news.arrivals().isEmpty()) {
            paragraphs.add(lines(news.arrivals().stream().map(item -> line(item, spaces)).toList()));
            paragraphs.add(url + "/drive/#recent");
        }
        if (!news.stops().isEmpty()) {
            paragraphs.add(lines(news.stops().stream().map(item -> line(item, spaces)).toList()));
            paragraphs.add("A link works again, at the same address, when you take it over. The bell lists them:");
            paragraphs.add(url + "/drive/");
        }
        paragraphs.add("Other people have chosen the names in quotation marks. You can turn these e-mails off here:");
        paragraphs.add(url + "/account/#notifications");
        return new Mail(to, subject(news), paragraphs);
    }

    static Mail ofAlerts(List<Alert> alerts, String to, URI url) {
        List<String> paragraphs = new ArrayList<>();
        for (Alert alert : alerts.subList(0, Math.min(alerts.size(), News.MAX_ITEMS))) {
            paragraphs.add(actor(alert) + " has overwritten or deleted more than " + AlertJob.MAX_FILES
                    + " files in ten minutes. Nothing was blocked. See what it did, and undo it here:");
            paragraphs.add(url + "/drive/#undo=" + alert.actor() + "&since=" + alert.since() + "&disconnect=1");
        }
        paragraphs.add("If that was intended, do nothing. The owner of a device or key can turn its alerts off here:");
        paragraphs.add(url + "/account/#notifications");
        return new Mail(to, "Many files were overwritten or deleted in API Drive", paragraphs);
    }

    private static String actor(Alert alert) {
        String name = alert.name().map(NewsMail::quoted).orElse("");
        return switch (alert.kind()) {
            case "device", "key" -> "The " + alert.kind() + " " + name;
            case "link" -> name.isEmpty() ? "A link" : "The link " + name;
            default -> "A browser or program";
        } + alert.owner().map(owner -> " of " + quoted(owner)).orElse("");
    }

    private static String subject(News news) {
        if (!news.stops().isEmpty()) {
            return "Links have stopped in API Drive";
        }
        if (news.arrivals().isEmpty()) {
            return "Something was shared with you in API Drive";
        }
        return news.shares().isEmpty() ? "Files have arrived in API Drive" : "New shares and files in API Drive";
    }

    private static String lines(List<String> all) {
        return all.size() <= MAX_ITEMS ? String.join("\n", all)
                : String.join("\n", all.subList(0, MAX_ITEMS)) + "\nThere is more in the drive.";
    }

    private static String line(Share share, Map<String, String> spaces) {
        return quoted(share.createdBy()) + " has shared " + name(share.path(), spaces) + " with you.";
    }

    private static String line(News.Arrival arrival, Map<String, String> spaces) {
        String senders = arrival.senders().stream().map(NewsMail::quoted).collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "%,d %s arrived in %s%s.", arrival.files(),
                arrival.files() == 1 ? "file has" : "files have", name(arrival.folder(), spaces),
                senders.isEmpty() ? "" : " from " + senders);
    }

    private static String line(News.Stop stop, Map<String, String> spaces) {
        return String.format(Locale.ROOT, "%,d %s stopped in %s, because %s may no longer share there.", stop.links(),
                stop.links() == 1 ? "link has" : "links have", quoted(spaces.get(stop.space())), quoted(stop.owner()));
    }

    private static String name(FilePath path, Map<String, String> spaces) {
        return path.isFolder() ? "the folder " + quoted(path.isTop() ? spaces.get(path.space()) : path.name())
                : "the file " + quoted(path.name().replaceFirst("(?<=.)\\.\\p{Alnum}{1,5}$", ""));
    }

    /** Keeps only letters, digits and a few signs. Mail programs make a link of any word with a dot, colon or @. */
    private static String quoted(String name) {
        // Modifier letters and two apostrophes can look like quotation marks.
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKC)
                .replaceAll("[^\\p{L}\\p{Mn}\\p{Mc}\\p{Nd}'&()_-]|[\\u02b9-\\u02ff]|'{2,}", " ")
                .replaceAll(" +", " ").strip();
        return "“" + (plain.codePointCount(0, plain.length()) <= MAX_NAME ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, MAX_NAME)) + "…") + "”";
    }
}
