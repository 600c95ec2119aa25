package apidrive.legacy.dtfc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.common.config.NodeConfig;
import apidrive.testing.MaxProcessorTime;
import org.junit.jupiter.api.Test;

class CopyRulesTest {
    @Test
    @MaxProcessorTime(seconds = 10)
    void a_pattern_with_many_stars_costs_little() {
        CopyRules rules = new CopyRules(List.of(new NodeConfig.CopyRule("*-*-*-*-*-*.log", 1)));

        assertThat(rules.of("-".repeat(250), "text/plain")).isNull();
        assertThat(rules.of("a-b-c-d-e.log", "text/plain")).isNull();
        assertThat(rules.of("a-b-c-d-e-f-g.log.LOG", "text/plain")).isOne();
    }
}
