package apidrive.common.config;

import static apidrive.common.config.Setting.*;
import static apidrive.common.config.SettingValues.HTTP_URL_RULE;
import static apidrive.common.config.SettingValues.MAX_COPIES;
import static apidrive.common.config.SettingValues.MAX_PORT;
import static apidrive.common.config.SettingValues.httpUrl;
import static apidrive.common.config.SettingValues.name;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Chunk;

/** Parses and validates the settings into a {@link NodeConfig}. Collects all errors before it throws. */
public final class ConfigReader {
    private static final Pattern ORIGIN = Pattern.compile("\\*|[a-z][a-z0-9+.-]*://[\\w.:\\[\\]-]+");
    private static final int MIN_PARTITION_BITS = 4;
    private static final int MAX_PARTITION_BITS = 20;
    private static final long MIN_RATE = 64 << 10;  // one chunk a second
    private static final long MAX_RATE = 1L << 36;
    private static final long MIN_OBJECT = 64 << 10;
    private static final long MAX_OBJECT = 1L << 50;
    private static final long MAX_SLOTS = 1_000_000_000_000L;

    private final Settings settings;
    private final Timings timings;
    private final SettingValues values;

    private ConfigReader(Settings settings, Timings timings) {
        this.settings = settings;
        this.timings = timings;
        this.values = new SettingValues(settings);
    }

    /** Reads the settings of this process. Throws a {@link ConfigException} that lists all errors. */
    public static NodeConfig ofProcess() {
        return read(Settings.ofProcess());
    }

    /** Parses and validates the settings. Throws a {@link ConfigException} that lists all errors. */
    public static NodeConfig read(Settings settings) {
        return read(settings, Timings.DEFAULT);
    }

    /** Parses and validates the settings for a node with these timings. Throws like {@link #read(Settings)}. */
    public static NodeConfig read(Settings settings, Timings timings) {
        return new ConfigReader(settings, timings).node();
    }

    private NodeConfig node() {
        DatabaseSettingsReader databases = new DatabaseSettingsReader(values);
        ProtocolSettingsReader protocols = new ProtocolSettingsReader(values);
        StoreSettingsReader stores = new StoreSettingsReader(values);
        Path data = values.path(DATA).orElse(Path.of("")).toAbsolutePath().normalize();
        int port = (int) values.number(PORT, 0, MAX_PORT);
        int pool = (int) values.number(POOL, 4, 200);
        long slots = slots();
        NodeConfig.Serve serve = new NodeConfig.Serve(values.text(HOST), port, tls(), values.optionalPath(ACCESS_LOG));
        URI url = url(URL, URI.create(serve.scheme() + "://localhost:" + serve.port()));
        URI publicUrl = url(PUBLIC_URL, url);
        NodeConfig.Postgres postgres = new NodeConfig.Postgres(databases.jdbc(), pool,
                values.optionalPort(Setting.DIRECTORY_PORT));
        NodeConfig.Chunks chunks = new NodeConfig.Chunks(slots,
                values.duration(LIFETIME, Duration.ofMinutes(1), Duration.ofDays(3_650)),
                values.size(CACHE_BYTES, 1L << 40));
        NodeConfig.Directory directory = databases.directory();
        NodeConfig config = new NodeConfig(data, serve, url, publicUrl, values.label(ZONE), postgres, directory,
                chunks, values.size(OBJECT_BYTES, MIN_OBJECT, MAX_OBJECT),
                protocols.protocols(List.of(url, publicUrl), port), protocols.hifadhi(url, port),
                access(data), clients(), stores.members(url), network(data), stores.clouds(),
                values.flag(UNCONFINED_CONVERTERS), values.list(BACKUP_FOLDERS), timings, settings);
        values.requireValid();
        return config;
    }

    /** Reads the capacity, which is a number of slots unless it has a unit. */
    private long slots() {
        return values.text(SLOTS).matches("-?\\d*") ? values.number(SLOTS, 0, MAX_SLOTS)
                : values.size(SLOTS, MAX_SLOTS * Chunk.MAX_BYTES) / Chunk.MAX_BYTES;
    }

    private NodeConfig.Clients clients() {
        Optional<Integer> share = values.text(ANONYMOUS_SHARE).equals("unlimited") ? Optional.empty()
                : Optional.of((int) values.number(ANONYMOUS_SHARE, 1, 100));
        return new NodeConfig.Clients(share, values.number(RATE_CHUNKS, 0, Long.MAX_VALUE), ranges(TRUSTED_PROXIES));
    }

    private NodeConfig.Access access(Path data) {
        Optional<PublicAccess> access = values.optionalText(PUBLIC_ACCESS,
                text -> PublicAccess.parse(text).isPresent(), "must be write, read or none")
                .flatMap(PublicAccess::parse);
        values.rejectIfOpen(PUBLIC_ACCESS, access.equals(Optional.of(PublicAccess.NONE)),
                "lets any node read all chunks");
        Optional<Boolean> registration =
                values.text(REGISTRATION).isEmpty() ? Optional.empty() : Optional.of(values.flag(REGISTRATION));
        return new NodeConfig.Access(access, registration, keyFile(MASTER_KEY_FILE, data, "master.key"), smtp(),
                origins());
    }

    /** Returns the origins as browsers send them: in lower case, and without a default port or a final slash. */
    private Set<String> origins() {
        Set<String> origins = new HashSet<>();
        for (String text : values.list(Setting.CORS_ORIGINS)) {
            String origin = LowerCase.of(text).replaceFirst("/$", "");
            if (!ORIGIN.matcher(origin).matches()) {
                values.addError(name(Setting.CORS_ORIGINS) + ": " + text + " is not like https://app.example.org");
            }
            origins.add(origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", ""));
        }
        return Set.copyOf(origins);
    }

    private Optional<NodeConfig.Smtp> smtp() {
        if (values.text(SMTP_URL).isEmpty()) {
            return Optional.empty();
        }
        if (!values.text(SMTP_FROM).matches("[\\w.+-]+@[\\w.-]+")) {
            values.reject(SMTP_FROM, "must be an e-mail address", null);
        }
        Optional<URI> url = NodeConfig.Smtp.parseUrl(values.text(SMTP_URL));
        if (url.isEmpty()) {
            values.addError(name(SMTP_URL) + " " + NodeConfig.Smtp.URL_RULE);
        }
        return url.map(one -> new NodeConfig.Smtp(one, values.password(SMTP_PASSWORD_FILE), values.text(SMTP_FROM)));
    }

    private NodeConfig.Network network(Path data) {
        List<URI> join = new ArrayList<>();
        settings.joinToken().map(JoinToken::node).ifPresent(join::add);  // first, so that the node creates no drive
        for (String text : values.list(JOIN)) {
            if (!JoinToken.isToken(text)) {
                httpUrl(text).ifPresentOrElse(join::add,
                        () -> values.addError(name(JOIN) + ": " + JoinToken.redact(text)
                        + " is not a token, so it " + HTTP_URL_RULE));
            } else if (JoinToken.parse(text).isEmpty()) {
                values.addError(name(JOIN) + ": the join token is damaged or incomplete; copy it again");
            }
        }
        Optional<Path> key = values.flag(OPEN_NETWORK) ? Optional.empty()
                : Optional.of(keyFile(NETWORK_KEY_FILE, data, "network.key"));
        values.rejectIfOpen(NETWORK_KEY_FILE, !values.text(NETWORK_KEY_FILE).isEmpty(), "has no key");
        values.rejectIfOpen(JOIN, settings.joinToken().isPresent(), "needs no token");
        return new NodeConfig.Network(values.label(NETWORK), key, List.copyOf(join), values.optionalPath(JOIN_FILE),
                values.flag(REMOTE_JOIN_TOKENS),
                values.text(ALLOW_PRIVATE_PEERS).isEmpty() ? key.isPresent() : values.flag(ALLOW_PRIVATE_PEERS),
                values.label(GROUP), values.flag(PREFERRED),
                values.duration(HEAL_DELAY, Duration.ofSeconds(1), Duration.ofDays(7)),
                (int) values.number(COPIES, 1, MAX_COPIES),
                values.text(ACK).equals("all") ? MAX_COPIES : (int) values.number(ACK, 1, MAX_COPIES), partitionBits(),
                values.size(REPAIR_RATE, MIN_RATE, MAX_RATE));
    }

    private int partitionBits() {
        long partitions = values.number(PARTITIONS, 1 << MIN_PARTITION_BITS, 1 << MAX_PARTITION_BITS);
        if (partitions != 0 && Long.bitCount(partitions) != 1) {
            values.reject(PARTITIONS, "must be a power of two", null);
        }
        return Long.numberOfTrailingZeros(Math.max(1, partitions));
    }

    private Path keyFile(Setting setting, Path data, String name) {
        return values.optionalPath(setting).map(Path::toAbsolutePath).orElse(data.resolve(name));
    }

    private Optional<TlsFiles> tls() {
        Optional<Path> certificate = values.optionalPath(TLS_CERTIFICATE_FILE);
        Optional<Path> key = values.optionalPath(TLS_KEY_FILE);
        if (certificate.isPresent() != key.isPresent()) {
            values.addError(name(TLS_CERTIFICATE_FILE) + " and " + name(TLS_KEY_FILE) + " must be set together");
        }
        return certificate.flatMap(chain -> key.map(file -> new TlsFiles(chain, file)));
    }

    private URI url(Setting setting, URI ifEmpty) {
        return httpUrl(values.text(setting).isEmpty() ? ifEmpty.toString() : values.text(setting))
                .orElseGet(() -> values.reject(setting, HTTP_URL_RULE, ifEmpty));
    }

    private List<AddressRange> ranges(Setting setting) {
        List<AddressRange> ranges = new ArrayList<>();
        for (String text : values.list(setting)) {
            AddressRange.parse(text).ifPresentOrElse(ranges::add, () -> values.addError(name(setting)
                    + ": " + text + " is neither an IP address nor a range such as 10.0.0.0/8"));
        }
        return List.copyOf(ranges);
    }
}
