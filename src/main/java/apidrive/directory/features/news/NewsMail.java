package apidrive.directory.features.news;

import java.net.URI;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.share.Share;

/**
 * Writes the e-mail about news. Colleagues and strangers choose the names in it. So the subject has none, and in the
 * text each is short, stands in quotation marks that it cannot close, and cannot become a link.
 *
 * @param url the base URL of the drive
 */
record NewsMail(String to, Language language, String driveName, URI url) {
    private static final int MAX_ITEMS = 5;  // of each kind
    private static final int MAX_NAME = 40;  // characters

    /** {@code spaces} are the {@link News#spaces}. */
    Mail of(News news, Map<String, String> spaces) {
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
            paragraphs.add(language.translate(
                    "A link works again, at the same address, when you take it over. The bell lists them:"));
            paragraphs.add(url + "/drive/");
        }
        paragraphs.add(language.translate(
                "Other people have chosen the names in quotation marks. You can turn these e-mails off here:"));
        paragraphs.add(url + "/account/#notifications");
        return new Mail(to, language, subject(news), paragraphs);
    }

    Mail ofAlerts(List<Alert> alerts) {
        List<String> paragraphs = new ArrayList<>();
        for (Alert alert : alerts.subList(0, Math.min(alerts.size(), News.MAX_ITEMS))) {
            List<String> sentences = new ArrayList<>(List.of(deed(alert)));
            alert.owner().ifPresent(owner ->
                    sentences.add(language.translate("The owner is {owner}.", Map.of("owner", quoted(owner)))));
            sentences.add(language.translate("Nothing was blocked. See the changes, and undo them here:"));
            paragraphs.add(String.join(" ", sentences));
            paragraphs.add(url + "/drive/#undo=" + alert.actor() + "&since=" + alert.since() + "&disconnect=1");
        }
        paragraphs.add(language.translate(
                "If that was intended, do nothing. The owner of a device or key can turn its alerts off here:"));
        paragraphs.add(url + "/account/#notifications");
        return new Mail(to, language, language.translate("Many files were overwritten or deleted in {drive}",
                Map.of("drive", driveName)), paragraphs);
    }

    private String deed(Alert alert) {
        Map<String, ?> values = Map.of("name", alert.name().map(this::quoted).orElse(""), "count", AlertJob.MAX_FILES);
        return switch (alert.kind()) {
            case "device" -> language.translate(
                    "The device {name} has overwritten or deleted more than {count} files in ten minutes.", values);
            case "key" -> language.translate(
                    "The key {name} has overwritten or deleted more than {count} files in ten minutes.", values);
            case "link" -> alert.name().isEmpty() ? language.translate(
                    "A link has overwritten or deleted more than {count} files in ten minutes.", values)
                    : language.translate(
                    "The link {name} has overwritten or deleted more than {count} files in ten minutes.", values);
            default -> language.translate(
                    "A browser or program has overwritten or deleted more than {count} files in ten minutes.", values);
        };
    }

    private String subject(News news) {
        Map<String, String> values = Map.of("drive", driveName);
        if (!news.stops().isEmpty()) {
            return language.translate("Links have stopped in {drive}", values);
        }
        if (news.arrivals().isEmpty()) {
            return language.translate("Something was shared with you in {drive}", values);
        }
        return news.shares().isEmpty() ? language.translate("Files have arrived in {drive}", values)
                : language.translate("New shares and files in {drive}", values);
    }

    private String lines(List<String> all) {
        return all.size() <= MAX_ITEMS ? String.join("\n", all) : String.join("\n", all.subList(0, MAX_ITEMS)) + "\n"
                + language.translate("There is more in the drive.");
    }

    private String line(Share share, Map<String, String> spaces) {
        Map<String, String> values = Map.of("sender", quoted(share.createdBy()), "name", name(share.path(), spaces));
        return share.path().isFolder() ? language.translate("{sender} has shared the folder {name} with you.", values)
                : language.translate("{sender} has shared the file {name} with you.", values);
    }

    private String line(News.Arrival arrival, Map<String, String> spaces) {
        Map<String, ?> values = Map.of("count", arrival.files(), "name", name(arrival.folder(), spaces),
                "senders", arrival.senders().stream().map(this::quoted).collect(Collectors.joining(", ")));
        return arrival.senders().isEmpty()
                ? language.translate("{count, plural, one {# file has arrived in the folder {name}.} "
                        + "other {# files have arrived in the folder {name}.}}", values)
                : language.translate("{count, plural, one {# file has arrived in the folder {name} from {senders}.} "
                        + "other {# files have arrived in the folder {name} from {senders}.}}", values);
    }

    private String line(News.Stop stop, Map<String, String> spaces) {
        return language.translate("{count, plural, one {# link has stopped} other {# links have stopped}} in {name}, "
                + "because {owner} may no longer share there.",
                Map.of("count", stop.links(), "name", quoted(spaces.get(stop.space())),
                        "owner", quoted(stop.owner())));
    }

    private String name(FilePath path, Map<String, String> spaces) {
        return path.isFolder() ? quoted(path.isTop() ? spaces.get(path.space()) : path.name())
                : quoted(path.name().replaceFirst("(?<=.)\\.\\p{Alnum}{1,5}$", ""));
    }

    /** Keeps only letters, digits and a few signs. Mail programs make a link of any word with a dot, colon or @. */
    private String quoted(String name) {
        // Modifier letters and two apostrophes can look like quotation marks.
        String plain = Normalizer.normalize(name, Normalizer.Form.NFKC)
                .replaceAll("[^\\p{L}\\p{Mn}\\p{Mc}\\p{Nd}'&()_-]|[\\u02b9-\\u02ff]|'{2,}", " ")
                .replaceAll(" +", " ").strip();
        String shown = plain.codePointCount(0, plain.length()) <= MAX_NAME ? plain
                : plain.substring(0, plain.offsetByCodePoints(0, MAX_NAME)) + "…";
        return language.translate("“{name}”", Map.of("name", shown));
    }
}
