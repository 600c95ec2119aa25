package apidrive.legacy.dtfc;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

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

    private static Pattern pattern(String glob) {
        return Pattern.compile(Arrays.stream(glob.split("\\*", -1)).map(Pattern::quote)
                .collect(Collectors.joining(".*")), Pattern.CASE_INSENSITIVE);
    }
}
