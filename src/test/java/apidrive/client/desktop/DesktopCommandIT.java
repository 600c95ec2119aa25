package apidrive.client.desktop;

import static apidrive.piece.desktop.Wire.GUID;
import static apidrive.piece.desktop.Wire.HELLO;
import static apidrive.piece.desktop.Wire.STAT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.client.Cli;
import apidrive.piece.desktop.Wire;
import apidrive.testing.TestDesktop;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code apidrive member} in the place of Cloudstrype's client, byte for byte. The test plays the server. */
class DesktopCommandIT {
    @TempDir
    private Path folder;
    private ServerSocket server;
    private String url;
    private TestDesktop member;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        url = "tcp://127.0.0.1:" + server.getLocalPort();
    }

    @AfterEach
    void stop() throws IOException {
        if (member != null) {
            member.close();
        }
        server.close();
    }

    @Test
    void answers_the_golden_trace() throws IOException {
        try (Wire wire = start()) {
            wire.send(STAT).expect(Wire.STAT_REPLY).send(Wire.PING).expect(Wire.PING_REPLY);
            for (List<String> step : Wire.GOLDEN_TRACE) {
                wire.send(step.get(0)).expect(step.get(1));
            }
        }
    }

    @Test
    void continues_with_the_files_of_the_original_and_overwrites_them_whole() throws IOException {
        Path file = Files.createDirectories(folder.resolve(".cloudstrype/" + GUID + "/ab/cd")).resolve("abcdef");
        Files.writeString(file, "hello");

        try (Wire wire = start()) {
            wire.send(STAT).expect("04 01 00000000 10000000 0004000000000000 0500000000000000")
                    .send("01 00 06000000 02000000 'abcdef' 'hi'").expect("01 01 06000000 00000000 'abcdef'")
                    .send(STAT).expect("04 01 00000000 10000000 0004000000000000 0200000000000000");
        }

        assertThat(file).hasContent("hi");
    }

    @Test
    void options_override_variables_which_override_the_config_file() throws IOException {
        Path config = Files.writeString(folder.resolve("app.config"), """
                \uFEFF<?xml version="1.0" encoding="utf-8"?>
                <configuration><appSettings>
                  <add key="size" value="1TB" /> <add key="server" value="tcp://127.0.0.1:1"/>
                  <add key="name" value="{%s}" /> <add key="path" value="$HOME/lent/"/>
                  <!-- <add key="name" value="old" /> -->
                </appSettings></configuration>""".formatted(HELLO.toUpperCase(Locale.ROOT)));
        Files.createDirectory(folder.resolve("lent"));
        Map<String, String> variables = Map.of("HOME", folder.toString(), "ARRAY_SERVER", url, "ARRAY_SIZE", "2GB");
        variables.forEach(System::setProperty);  // the client prefers a system property to its variable
        member = TestDesktop.start("--config", config, "--size=1KB");
        try (Wire wire = Wire.of(server.accept())) {
            wire.expect(HELLO).send(STAT).expect(Wire.STAT_REPLY);
        } finally {
            variables.keySet().forEach(System::clearProperty);
        }

        assertThat(folder.resolve("lent/.cloudstrype/" + GUID)).isDirectory();
    }

    @ParameterizedTest
    @CsvSource({"7, 7", "7BYTES, 7", "7apples, 7", "1kb, 1024", "1.5MB, 1572864", ".5Gb, 536870912",
        "2TB, 2199023255552", "1 GiB, 1073741824", "1G, 1073741824", "99999999999TB, 9223372036854775807"})
    void reads_sizes_in_powers_of_1024(String text, long bytes) {
        assertThat(DesktopSettings.parseSize(text)).isEqualTo(bytes);
    }

    @Test
    void refuses_ids_that_are_short_or_lead_out_of_its_folder() throws IOException {
        try (Wire wire = start()) {
            for (String id : List.of("", "abc", "....", "../../../out", "ab/cd", "abcd\\e", "/tmp/abcd", "abcd\0")) {
                String length = "%02x000000".formatted(id.length());
                String idOnly = length + "00000000 '" + id + "'";
                wire.send("0100" + length + "01000000 '" + id + "' 07").expect("0102" + idOnly)
                        .send("0000" + idOnly).expect("0002" + idOnly).send("0200" + idOnly).expect("0202" + idOnly);
            }
        }

        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(folder.resolve("member.lock"));
        }
    }

    @Test
    void connects_again_after_half_a_piece_and_after_a_frame_that_is_too_large() throws IOException {
        start().send("01 00 04000000 05000000 'abcd' 'ab'").close();

        try (Wire second = Wire.of(server.accept()).expect(HELLO)) {
            second.send(STAT).expect(Wire.STAT_REPLY).send("01 00 04000000 ffffff7f");
            Wire.of(server.accept()).expect(HELLO).close();
        }

        assertThat(member.output()).contains("lost the connection to " + url + ": a frame has the invalid data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "-s tcp://127.0.0.1 -n laptop -z 1GB                  | --name must be the GUID",
        "-s http://127.0.0.1:1 -n " + GUID + " -z 1GB         | a GUID as --name needs",
        "-s tcp://127.0.0.1:99999 -z 1GB                      | is not an address such as",
        "-s tcp://127.0.0.1,http://127.0.0.1 -z 1GB           | name either one",
        "-s ssl://127.0.0.1 -n " + GUID + " -z 1 --fingerprint a | 64 hexadecimal digits",
        "-z much                                              | is not a size",
        "-s tcp://127.0.0.1                                   | say how much to lend"})
    void explains_wrong_options(String options, String message) {
        Cli.Run run = Cli.run(Stream.concat(Stream.of("member", "-p", folder), Stream.of(options.split(" ")))
                .toArray());

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void with_a_guid_it_creates_no_folder_in_place_of_an_unmounted_disk() {
        Path unmounted = folder.resolve("disk");

        Cli.Run run = Cli.run("member", "-s", url, "-n", GUID, "-p", unmounted, "-z", "1KB");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("mount its disk");
        assertThat(unmounted).doesNotExist();
    }

    @Test
    void never_replaces_a_damaged_identity() throws IOException {
        Path file = Files.writeString(folder.resolve("member.json"), "{\"Guid\": \"" + GUID);

        assertThat(Cli.run("member", "-p", folder, "-z", "1GB").err()).contains(file + " lacks a valid")
                .doesNotContain(GUID);
    }

    private Wire start() throws IOException {
        member = TestDesktop.start("-s", url, "-n", GUID, "-p", folder, "-z", "1KB");
        return Wire.of(server.accept()).expect(HELLO);
    }
}
