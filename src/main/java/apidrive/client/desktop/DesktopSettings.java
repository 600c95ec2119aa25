package apidrive.client.desktop;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.UserFolders;
import apidrive.common.name.UserHome;
import picocli.CommandLine.Option;

/** The four settings of Cloudstrype's client. An option overrides a variable, which overrides the config file. */
final class DesktopSettings {
    private static final Pattern SIZE = Pattern.compile("(\\d{1,19}(?:\\.\\d*)?|\\.\\d+) *([A-Za-z]*)");
    private static final Pattern UNIT = Pattern.compile("([KMGT])(I?B)?");
    private static final Pattern GUID = Pattern.compile(
            "[{(]?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})[})]?");

    @Option(names = {"-s", "--server"}, paramLabel = "URL", split = ",", description = "The server to register with, "
            + "such as https://drive.example.org. Default: the server of your login. Or the addresses to connect to: "
            + "ssl://HOST:PORT or tcp://HOST:PORT. Variable: ARRAY_SERVER.")
    private List<String> servers;

    @Option(names = {"-n", "--name"}, paramLabel = "NAME", description = "The name to register. Default: the names of "
            + "this computer and of DIR. With ssl:// or tcp://, the GUID of a registered member. "
            + "Variable: ARRAY_NAME.")
    private String name;

    @Option(names = {"-p", "--path"}, paramLabel = "DIR", description = "The folder for the pieces and for the "
            + "identity of this member. Variable: ARRAY_PATH.")
    private String path;

    @Option(names = {"-z", "--size"}, paramLabel = "SIZE", description = "The disk space to lend, such as 500MB, "
            + "100GB or 1.5TB; 1 KB is 1024 bytes. Variable: ARRAY_SIZE.")
    private String size;

    @Option(names = "--config", paramLabel = "FILE", description = "The XML config file of Cloudstrype's client, with "
            + "the keys server, name, path and size.")
    private Path configFile;

    /** Empty if none is set. */
    List<String> servers() throws IOException {
        return setting("server", servers == null ? null : String.join(",", servers)).stream()
                .flatMap(text -> Stream.of(text.split(","))).map(String::strip).toList();
    }

    Optional<String> name() throws IOException {
        return setting("name", name);
    }

    /** The name, if it is a GUID in one of .NET's spellings. */
    Optional<UUID> guid() throws IOException {
        return name().map(GUID::matcher).filter(Matcher::matches)
                .map(guid -> UUID.fromString(guid.replaceFirst("$1-$2-$3-$4-$5")));
    }

    Path path() throws IOException {
        String text = setting("path", path).orElseThrow(() -> usage("name a folder with --path DIR"));
        return Path.of(text.replace("$HOME", UserHome.path().toString())).toAbsolutePath().normalize();
    }

    long size() throws IOException {
        return parseSize(setting("size", size).orElseThrow(() -> usage("say how much to lend, as in --size 100GB")));
    }

    /** Returns the bytes. As in Cloudstrype, units are powers of 1024, and an unknown unit means bytes. */
    static long parseSize(String text) {
        Matcher parts = SIZE.matcher(text.strip());
        if (!parts.matches()) {
            throw usage("'" + text + "' is not a size such as 100GB");
        }
        Matcher unit = UNIT.matcher(parts.group(2).toUpperCase(Locale.ROOT));
        int power = unit.matches() ? "KMGT".indexOf(unit.group(1)) + 1 : 0;
        return new BigDecimal(parts.group(1)).multiply(BigDecimal.valueOf(1024).pow(power))
                .min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue();
    }

    static CommandFailure usage(String message) {
        return new CommandFailure(ExitCode.USAGE, message);
    }

    private Optional<String> setting(String key, String option) throws IOException {
        Map<String, String> config = configFile == null ? Map.of() : readConfig();
        return Optional.ofNullable(option).or(() -> UserFolders.variable("ARRAY_" + key.toUpperCase(Locale.ROOT)))
                .or(() -> Optional.ofNullable(config.get(key))).filter(text -> !text.isBlank());
    }

    /** Reads the elements {@code <add key="…" value="…"/>} of a .NET configuration file. */
    private Map<String, String> readConfig() throws IOException {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        Map<String, String> values = new HashMap<>();
        try (InputStream in = Files.newInputStream(configFile)) {
            XMLStreamReader xml = factory.createXMLStreamReader(in);
            while (xml.hasNext()) {
                if (xml.next() == XMLStreamConstants.START_ELEMENT && xml.getLocalName().equals("add")) {
                    values.put(xml.getAttributeValue(null, "key"), xml.getAttributeValue(null, "value"));
                }
            }
        } catch (XMLStreamException e) {
            throw usage(configFile + " is not valid XML: " + e.getMessage().replace('\n', ' '));
        }
        return values;
    }
}
