package apidrive.http.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

import apidrive.common.config.AddressRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientAddressesTest {
    private final ClientAddresses direct = new ClientAddresses(List.of());
    private final ClientAddresses proxied = new ClientAddresses(Arrays.asList(
            AddressRange.parse("10.0.0.0/8").orElseThrow(), AddressRange.parse("2001:db8:ff::/48").orElseThrow()));

    @Test
    void ignores_forwarded_addresses_without_trusted_proxies() {
        assertThat(direct.client("10.0.0.1", List.of("192.0.2.1"))).isEqualTo("10.0.0.1/32");
    }

    @Test
    void identifies_an_ipv6_client_by_its_64_bit_prefix() {
        String network = direct.client("2001:db8:1:2::1", List.of());

        assertThat(network).endsWith("/64");
        assertThat(direct.client("[2001:DB8:1:2:ffff::9%eth0]", List.of())).isEqualTo(network);
        assertThat(direct.client("2001:db8:1:3::1", List.of())).isNotEqualTo(network);
    }

    @ParameterizedTest
    @CsvSource({"2001:db8:1:2ff::1, 2001:db8:1:200::/56", "2001:db8:1:ff::1, 2001:db8:1::/56",
        "192.0.2.1, 192.0.2.1/32"})
    void a_site_has_one_ipv4_address_or_a_56_bit_prefix(String address, String site) {
        assertThat(proxied.site("10.0.0.1", List.of(address))).isEqualTo(site);
    }

    @Test
    void the_client_is_the_nearest_untrusted_address() {
        assertThat(proxied.client("10.0.0.1", List.of("198.51.100.7, 192.0.2.1, 10.9.9.9"))).isEqualTo("192.0.2.1/32");
        assertThat(proxied.client("10.0.0.1", List.of("198.51.100.7", "192.0.2.1"))).isEqualTo("192.0.2.1/32");
        assertThat(proxied.client("2001:db8:ff::1", List.of("192.0.2.1"))).isEqualTo("192.0.2.1/32");
        assertThat(proxied.client("192.0.2.1", List.of("198.51.100.7"))).isEqualTo("192.0.2.1/32");
    }

    @Test
    void uses_the_proxy_address_if_the_forwarded_one_is_invalid() {
        for (String claim : new String[] {"", ",", "unknown", "example.org", "999.1.1.1", "192.0.2.1:80"}) {
            assertThat(proxied.client("10.0.0.1", List.of(claim))).as(claim).isEqualTo("10.0.0.1/32");
        }
    }

    @Test
    void follows_only_a_limited_number_of_proxies() {
        String many = String.join(",", Collections.nCopies(1_000, "10.0.0.2"));

        assertThat(proxied.client("10.0.0.1", List.of("192.0.2.1," + many))).isEqualTo("10.0.0.2/32");
    }

    @ParameterizedTest
    @CsvSource({"2001:db8::1, 2001:db8::/64", "2001:0DB8:0:1:2:3:4:5, 2001:db8:0:1::/64",
            "2001:db8:0:0:1::, 2001:db8::/64",
        "fe80::1, fe80::/64", "::1, ::/64", "0:0:0:7::, 0:0:0:7::/64", "192.0.2.1, 192.0.2.1/32"})
    void formats_addresses_like_postgresql(String address, String client) {
        assertThat(ClientAddresses.canonical(address)).contains(client);
    }
}
