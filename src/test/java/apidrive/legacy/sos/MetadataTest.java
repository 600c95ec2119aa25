package apidrive.legacy.sos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import apidrive.common.tree.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataTest {
    @ParameterizedTest
    @ValueSource(strings = {"X-Forwarded-For", "x-forwarded-host", "X-Forwarded", "X-Real-IP", "X-Request-Id",
            "X-Original-URI", "X-Amzn-Trace-Id",
        "X-B3-TraceId", "X-Envoy-Peer", "X-Auth-Request-Email", "X-Api-Key", "X-CSRF-Token", "X-Content-Type-Options",
        "X-Frame-Options",
        "X-WebKit-CSP", "X-UA-Compatible", "X-Accel-Redirect", "X-Sendfile", "X-Sendfile-Type", "X-LiteSpeed-Location",
        "X-Reproxy-Url"})
    void ignores_proxy_browser_and_web_server_headers(String name) {
        assertThat(Metadata.isMetadata(name)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Mime-Type", "x-a", "X-Author", "X-Forward", "X-Viable", "X-Schemes",
            "X-Amz-Meta-Colour", "X-Frame"})
    void keeps_custom_x_headers(String name) {
        assertThat(Metadata.isMetadata(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Type", "Cookie", "Y-X-A", "Xa"})
    void ignores_headers_without_the_x_prefix(String name) {
        assertThat(Metadata.isMetadata(name)).isFalse();
    }

    @Test
    void also_filters_stored_metadata_on_download() {
        assertThat(Metadata.fields(Map.of("X-Accel-Redirect", "/etc/passwd", "X-Good", "yes", "Set-Cookie", "a=b",
                "X-A: b", "c")))
                .isEqualTo(Map.of("X-Good", "yes"));
    }

    @Test
    void ignores_an_invalid_media_type() {
        assertThat(Metadata.label(Map.of("X-Mime-Type", "image/png")).mediaType()).isEqualTo("image/png");
        assertThat(Metadata.label(Map.of("X-Mime-Type", "a b"))).isEqualTo(Label.NONE);
        assertThat(Metadata.label(Map.of())).isEqualTo(Label.NONE);
    }
}
