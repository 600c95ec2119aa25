package apidrive.api.sync.login;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeviceNameTest {
    @Test
    void names_a_device_after_its_host_or_else_its_system() {
        assertThat(name("Jörgs-PC (Desktop Client - Windows)")).isEqualTo("Jörgs-PC (Windows)");
        assertThat(name("Mozilla/5.0 (Linux) mirall/35.0.0 (Nextcloud, debian)")).isEqualTo("Linux app");
        assertThat(name("Mozilla/5.0 (Android) Nextcloud-android/3.35.0")).isEqualTo("Android app");
        assertThat(name("Mozilla/5.0 (iOS) Nextcloud-iOS/7.1.0")).isEqualTo("iOS app");
    }

    @Test
    void removes_invisible_characters_and_shortens_between_characters() {
        assertThat(name(" a\u202E\u0000\tb\u00A0")).isEqualTo("a b");
        assertThat(name("x".repeat(63) + "😀")).isEqualTo("x".repeat(63));
    }

    @Test
    void a_device_without_a_readable_name_is_unknown() {
        assertThat(DeviceName.of(null)).isEqualTo(DeviceName.of("\u00FF ")).isEqualTo("Unknown device");
    }

    private static String name(String userAgent) {
        return DeviceName.of(new String(userAgent.getBytes(UTF_8), ISO_8859_1));
    }
}
