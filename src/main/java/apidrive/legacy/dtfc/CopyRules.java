package apidrive.legacy.dtfc;

import java.util.List;
import java.util.regex.Pattern;

import apidrive.common.config.NodeConfig;

/** The settings that give some files more or fewer copies. */
public final class CopyRules {
    private record Rule(Pattern pattern, int copies) {
    }

    private final List<Rule> rules;

    public CopyRules(List<NodeConfig.CopyRule> rules) {
        this.rules = rules.stream().map(rule -> new Rule(pattern(rule.glob()), rule.copies())).toList();
    }

    /**
     * Returns the number of copies from the first rule that matches the sanitized file name or the media type (without
     * parameters); null for the default.
     */
    Integer of(String fileName, String type) {
        return rules.stream()
                .filter(rule -> rule.pattern().matcher(fileName).matches() || rule.pattern().matcher(type).matches())
                .findFirst().map(Rule::copies).orElse(null);
    }

    /** Atomic groups keep each star but the last at its first match, so that the stars do not multiply the work. */
    private static Pattern pattern(String glob) {
        String[] texts = glob.split("\\*", -1);
        StringBuilder regex = new StringBuilder(Pattern.quote(texts[0]));
        for (int index = 1; index < texts.length; index++) {
            regex.append((index < texts.length - 1 ? "(?>.*?%s)" : ".*%s").formatted(Pattern.quote(texts[index])));
        }
        return Pattern.compile(regex.toString(), Pattern.CASE_INSENSITIVE);
    }
}
