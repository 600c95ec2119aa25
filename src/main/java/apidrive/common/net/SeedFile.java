package apidrive.common.net;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text file that lists servers. As in the configuration files of SOS, it has either one URL per line, or
 * groups: {@code [name]} followed by {@code -: URL} lines. A bracket in any line selects the second format. A weight
 * may follow a URL; {@code #} starts a comment.
 *
 * @param groups the URLs of each group, the larger weight first
 * @param errors a message for the operator for each invalid line
 */
public record SeedFile(List<List<String>> groups, List<String> errors) {
    private static final String NO_GROUP = "";
    private static final Pattern GROUP = Pattern.compile("\\[([^\\[\\]]*)]");
    private static final Pattern GROUPED = Pattern.compile("-\\s*:\\s*(.*)");
    private static final Pattern SERVER = Pattern.compile("(https?://\\S+)(?:\\s+(\\d{1,9}))?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");

    private record Seed(String url, long weight) {
    }

    public static SeedFile parse(String text) {
        boolean isGrouped = text.lines().anyMatch(line -> COMMENT.matcher(line).replaceAll("").contains("["));
        Map<String, List<Seed>> groups = new LinkedHashMap<>();
        List<String> errors = new ArrayList<>();
        String group = NO_GROUP;
        int number = 0;
        for (String raw : text.lines().toList()) {
            number++;
            String line = COMMENT.matcher(raw).replaceAll("").strip();
            Matcher header = GROUP.matcher(line);
            Matcher entry = GROUPED.matcher(line);
            if (isGrouped && header.matches()) {
                group = header.group(1).strip();
                continue;
            }
            Matcher server = SERVER.matcher(isGrouped && entry.matches() ? entry.group(1).strip() : line);
            if (server.matches()) {
                groups.computeIfAbsent(group, _ -> new ArrayList<>())
                        .add(new Seed(server.group(1), server.group(2) == null ? 0 : Long.parseLong(server.group(2))));
            } else if (!line.isEmpty()) {
                errors.add("line " + number + " is neither a URL nor a group: " + line);
            }
        }
        List<List<String>> sortedGroups = groups.values().stream().map(SeedFile::byWeight).toList();
        return new SeedFile(sortedGroups, List.copyOf(errors));
    }

    private static List<String> byWeight(List<Seed> seeds) {
        return seeds.stream().sorted(Comparator.comparingLong(Seed::weight).reversed()).map(Seed::url).toList();
    }

    /** Returns the first URL of each group, then the second of each, and so on. */
    public List<String> urls() {
        int longest = groups.stream().mapToInt(List::size).max().orElse(0);
        List<String> urls = new ArrayList<>();
        for (int i = 0; i < longest; i++) {
            int index = i;
            groups.stream().filter(group -> group.size() > index).map(group -> group.get(index))
                    .forEach(urls::add);
        }
        return urls.stream().distinct().toList();
    }
}
