package apidrive.backup.nextcloud.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.source.CachedFile;
import org.junit.jupiter.api.Test;

/** Ada is in two groups. */
class AccessRulesTest {
    private final SortedMap<String, List<AccessRules.Resolved>> rules = new TreeMap<>();

    @Test
    void allowing_wins_on_one_folder_and_inner_rules_override() {
        rules.put("a", List.of(rule("one", 2, 0), rule("two", 2, 2)));
        rules.put("a/b", List.of(rule("one", 2, 0)));
        AccessRules access = new AccessRules(rules, 31, false);

        assertThat(Stream.of("a", "a/b", "a/b/c", "a/bc").map(path -> access.at(path).applyAsInt("ada")))
                .containsExactly(31, 29, 29, 31);
        assertThat(access.at("a/b").applyAsInt("bob")).isEqualTo(31);
    }

    @Test
    void inheriting_by_subject_keeps_what_another_group_allows_above() {
        rules.put("a", List.of(rule("two", 3, 3)));
        rules.put("a/b", List.of(rule("one", 3, 0), rule("two", 2, 0)));

        assertThat(new AccessRules(rules, 31, true).at("a/b").applyAsInt("ada")).isEqualTo(29);
        assertThat(new AccessRules(rules, 31, false).at("a/b").applyAsInt("ada")).isZero();
    }

    private static AccessRules.Resolved rule(String group, int mask, int allowed) {
        return new AccessRules.Resolved(new CachedFile(1, 1, 0, "", true, 0, "", 0, 0, false), group,
                Set.of("ada"), mask, allowed);
    }
}
