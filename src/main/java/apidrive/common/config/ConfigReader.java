package apidrive.common.config;

import static apidrive.common.config.Setting.*;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.net.DesktopUrl;
import apidrive.common.net.Hosts;

/** Parses and validates the settings into a {@link NodeConfig}. Collects all errors before it throws. */
public final class ConfigReader {
    private static final String HTTP_URL_RULE =
            "must be an http or https URL with a valid host and no user, query or fragment";
    private static final Pattern JDBC_HOSTS = Pattern.compile("jdbc:postgresql://([^/?]*)");
    private static final int MIN_READERS = 2;  // even on one core: one reads while the other waits
    private static final Pattern SIZE = Pattern.compile("(\\d{1,15}) *(KiB|MiB|GiB)?");
    private static final Pattern PORT_PROTOCOL = Pattern.compile("(\\d{1,5}) *= *([a-z0-9-]+)");
    private static final Pattern COPY_RULE = Pattern.compile("([^=\\s]+) *= *([1-9])");
    private static final Pattern ENDPOINT = Pattern.compile("(authorize|token|api|content) *= *(\\S+)");
    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern ROLE_NAME = Pattern.compile("[A-Za-z0-9._@-]{1,63}");
    private static final Pattern ORIGIN = Pattern.compile("\\*|[a-z][a-z0-9+.-]*://[\\w.:\\[\\]-]+");
    private static final String NONE = "none";
    private static final int MAX_PORT = 65_535;
    private static final int PASSWORD_FILE_MAX_BYTES = 4_096;
    private static final int MAX_COPIES = 8;
    private static final int MIN_PARTITION_BITS = 4;
    private static final int MAX_PARTITION_BITS = 20;
    private static final long MIN_RATE = 64 << 10;  // one chunk a second
    private static final long MAX_RATE = 1L << 36;
    private static final long MIN_OBJECT = 64 << 10;
    private static final long MAX_OBJECT = 1L << 50;
    private static final long MAX_CACHE_GIB = 1_000_000;
    private static final int MAX_TRANSFERS = 10_000;
    private static final long MAX_SLOTS = 1_000_000_000_000L;

    private final Settings settings;
    private final List<String> errors;

    private ConfigReader(Settings settings) {
        this.settings = settings;
        this.errors = new ArrayList<>(settings.errors());
    }

    /** Reads the settings of this process. Throws a {@link ConfigException} that lists all errors. */
    public static NodeConfig ofProcess() {
        return read(Settings.ofProcess());
    }

    /** Parses and validates the settings. Throws a {@link ConfigException} that lists all errors. */
    public static NodeConfig read(Settings settings) {
        return new ConfigReader(settings).node();
    }

    private NodeConfig node() {
        Path data = path(DATA).orElse(Path.of("")).toAbsolutePath().normalize();
        int port = (int) number(PORT, 0, MAX_PORT);
        int pool = (int) number(POOL, 4, 200);
        NodeConfig.Store store = new NodeConfig.Store((int) number(STORE_WRITERS, 1, 16),
                (int) number(STORE_QUEUE, 64, 65_536),
                duration(STORE_WAIT, Duration.ofMillis(100), Duration.ofMinutes(5)));
        if (store.writers() > pool - 2) {
            errors.add(name(STORE_WRITERS) + " must leave two connections of " + name(POOL) + " to retrievals");
        }
        long slots = number(SLOTS, 0, MAX_SLOTS);
        URI url = url(port);
        NodeConfig.Serve serve = new NodeConfig.Serve(settings.text(HOST), port, optionalPath(ACCESS_LOG));
        NodeConfig.Postgres postgres =
                new NodeConfig.Postgres(jdbc(), duration(DATABASE_WAIT, Duration.ZERO, Duration.ofHours(1)), pool,
                        optionalPort(Setting.DIRECTORY_PORT));
        NodeConfig.Chunks chunks = new NodeConfig.Chunks(slots,
                duration(LIFETIME, Duration.ofMinutes(1), Duration.ofDays(3_650)), size(CACHE_BYTES, 1L << 40), store,
                readers(pool - store.writers() - 1));
        NodeConfig.Directory directory = directory();
        NodeConfig config = new NodeConfig(data, serve, url, label(ZONE), postgres, directory, chunks, objects(),
                protocols(url, port), hifadhi(url, port), access(data), clients(), members(url),
                network(data, slots), clouds(), settings);
        if (!errors.isEmpty()) {
            throw new ConfigException(errors);
        }
        return config;
    }

    /** Reads the retrieval limits. The pool has {@code max} connections left for readers. */
    private NodeConfig.Read readers(int max) {
        int queue = (int) number(READ_QUEUE, 1, 65_536);
        if (settings.text(READERS).isEmpty()) {
            int processors = Math.max(MIN_READERS, Runtime.getRuntime().availableProcessors());
            return new NodeConfig.Read(Math.max(1, Math.min(max, processors)), queue);
        }
        int readers = (int) number(READERS, 1, 64);
        if (readers > max) {
            errors.add(name(READERS) + " and " + name(STORE_WRITERS) + " must leave one connection of " + name(POOL));
        }
        return new NodeConfig.Read(readers, queue);
    }

    private CloudConfig clouds() {
        Map<String, CloudConfig.App> apps = new HashMap<>();
        app(DROPBOX_CLIENT_ID, DROPBOX_CLIENT_SECRET, DROPBOX_URLS, "").ifPresent(app -> apps.put("dropbox", app));
        app(ONEDRIVE_CLIENT_ID, ONEDRIVE_CLIENT_SECRET, ONEDRIVE_URLS, settings.text(ONEDRIVE_SCOPE))
                .ifPresent(app -> apps.put("onedrive", app));
        app(GOOGLE_CLIENT_ID, GOOGLE_CLIENT_SECRET, GOOGLE_URLS, "").ifPresent(app -> apps.put("google", app));
        app(BOX_CLIENT_ID, BOX_CLIENT_SECRET, BOX_URLS, "").ifPresent(app -> apps.put("box", app));
        return new CloudConfig(flag(ALLOW_PRIVATE_CLOUDS), Map.copyOf(apps));
    }

    private Optional<CloudConfig.App> app(Setting id, Setting secret, Setting urls, String scope) {
        Map<CloudConfig.Endpoint, URI> endpoints = endpoints(urls);
        if (settings.text(id).isEmpty() != settings.text(secret).isEmpty()) {
            errors.add(name(id) + " and " + name(secret) + " must be set together");
        }
        return settings.text(id).isEmpty() ? Optional.empty() : Optional.of(new CloudConfig.App(settings.text(id),
                settings.text(secret), endpoints, Optional.of(scope).filter(text -> !text.isEmpty())));
    }

    private Map<CloudConfig.Endpoint, URI> endpoints(Setting setting) {
        Map<CloudConfig.Endpoint, URI> urls = new HashMap<>();
        for (String text : list(setting)) {
            Matcher pair = ENDPOINT.matcher(text);
            Optional<URI> url = pair.matches() ? httpUrl(pair.group(2)) : Optional.empty();
            if (url.isEmpty()) {
                return reject(setting, "must list authorize=URL, token=URL, api=URL or content=URL", Map.of());
            }
            urls.put(CloudConfig.Endpoint.valueOf(pair.group(1).toUpperCase(Locale.ROOT)), url.get());
        }
        return Map.copyOf(urls);
    }

    private NodeConfig.Clients clients() {
        return new NodeConfig.Clients(number(RATE_CHUNKS, 0, Long.MAX_VALUE),
                duration(RATE_PERIOD, Duration.ofSeconds(1), Duration.ofDays(366)), ranges(TRUSTED_PROXIES),
                new NodeConfig.Transfers(duration(TRANSFER_PAUSE, Duration.ofSeconds(1), Duration.ofDays(1)),
                        number(TRANSFER_RATE, 1, Integer.MAX_VALUE),
                        duration(TRANSFER_WAIT, Duration.ZERO, Duration.ofHours(1))));
    }

    private NodeConfig.Access access(Path data) {
        PublicAccess access = Arrays.stream(PublicAccess.values())
                .filter(one -> one.text().equals(settings.text(PUBLIC_ACCESS))).findFirst()
                .orElseGet(() -> reject(PUBLIC_ACCESS, "must be write, read or none", PublicAccess.WRITE));
        rejectIfOpen(PUBLIC_ACCESS, access == PublicAccess.NONE, "lets any node read all chunks");
        return new NodeConfig.Access(access, flag(REGISTRATION), keyFile(MASTER_KEY_FILE, data, "master.key"), smtp(),
                origins());
    }

    /** Returns the origins as browsers send them: in lower case, and without a default port or a final slash. */
    private Set<String> origins() {
        Set<String> origins = new HashSet<>();
        for (String text : list(Setting.CORS_ORIGINS)) {
            String origin = text.toLowerCase(Locale.ROOT).replaceFirst("/$", "");
            if (!ORIGIN.matcher(origin).matches()) {
                errors.add(name(Setting.CORS_ORIGINS) + ": " + text + " is not like https://app.example.org");
            }
            origins.add(origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", ""));
        }
        return Set.copyOf(origins);
    }

    private Optional<NodeConfig.Smtp> smtp() {
        if (settings.text(SMTP_URL).isEmpty()) {
            return Optional.empty();
        }
        if (!settings.text(SMTP_FROM).matches("[\\w.+-]+@[\\w.-]+")) {
            reject(SMTP_FROM, "must be an e-mail address", null);
        }
        try {
            URI url = new URI(settings.text(SMTP_URL));
            if (Hosts.isCanonical(url) && url.toString().matches("smtps?://([^:@]+@)?[^@/]+:\\d{1,5}")) {
                return Optional.of(new NodeConfig.Smtp(url, password(SMTP_PASSWORD_FILE), settings.text(SMTP_FROM)));
            }
        } catch (URISyntaxException e) {
            // reported below, without the value, which may contain a password
        }
        errors.add(name(SMTP_URL) + " must be like smtps://USER@HOST:465, without a password; write @ in USER as %40");
        return Optional.empty();
    }

    private NodeConfig.Objects objects() {
        long max = size(OBJECT_BYTES, MIN_OBJECT, MAX_OBJECT);
        return new NodeConfig.Objects(max, (int) number(READ_AHEAD, 2, 256), (int) number(UPLOADS, 1, MAX_TRANSFERS),
                (int) number(DOWNLOADS, 1, MAX_TRANSFERS),
                duration(UPLOAD_LIFETIME, Duration.ofSeconds(1), Duration.ofDays(366)));
    }

    private NodeConfig.Protocols protocols(URI url, int port) {
        Set<ProtocolName> open = EnumSet.noneOf(ProtocolName.class);
        if (!settings.text(PROTOCOLS).equals(NONE)) {
            list(PROTOCOLS).forEach(text -> open.addAll(named(PROTOCOLS, text)));
        }
        Map<Integer, Set<ProtocolName>> ports = new TreeMap<>();
        for (String text : list(PORT_PROTOCOLS)) {
            Matcher rule = PORT_PROTOCOL.matcher(text);
            int number = rule.matches() ? Integer.parseInt(rule.group(1)) : 0;
            if (number < 1 || number > MAX_PORT) {
                errors.add(name(PORT_PROTOCOLS) + ": " + text + " must be PORT=PROTOCOL, such as 9991=sos-upload");
            } else if (number == port) {
                errors.add(name(PORT_PROTOCOLS) + " must not name " + name(PORT) + ", which other nodes connect to");
            } else {
                ports.computeIfAbsent(number, none -> EnumSet.noneOf(ProtocolName.class))
                        .addAll(named(PORT_PROTOCOLS, rule.group(2)));
            }
        }
        return new NodeConfig.Protocols(open, ports, flag(SOS_STRICT), s3Domain(url),
                new NodeConfig.Dtfc(flag(DTFC_HTTPS), flag(DTFC_PERMANENT_DELETES),
                        (int) number(DTFC_TRANSFERS, 0, MAX_TRANSFERS), copyRules(), optionalPath(DTFC_PEER_FILE),
                        couchdb()));
    }

    private Optional<String> s3Domain(URI url) {
        String domain = settings.text(Setting.S3_DOMAIN).toLowerCase(Locale.ROOT);
        if (domain.isEmpty()) {
            return Optional.empty();
        }
        if (!domain.matches("[a-z0-9-]+(\\.[a-z0-9-]+)*")) {
            errors.add(name(Setting.S3_DOMAIN) + " must be a host name, such as s3.example.org");
        } else if (("." + url.getHost()).toLowerCase(Locale.ROOT).endsWith("." + domain)) {
            errors.add(name(Setting.S3_DOMAIN) + " must not include the host of " + name(Setting.URL));
        }
        return Optional.of(domain);
    }

    private HifadhiConfig hifadhi(URI url, int port) {
        for (Setting setting : List.of(Setting.HIFADHI_PASSWORD, Setting.HIFADHI_GOSSIP_INSTANCE)) {
            if (!settings.text(setting).isEmpty() && settings.text(Setting.HIFADHI_SHARD_KEY).isEmpty()) {
                errors.add(name(setting) + " needs " + name(Setting.HIFADHI_SHARD_KEY));
            }
        }
        return new HifadhiConfig(
                optionalText(Setting.HIFADHI_INSTANCE_NAME, HifadhiConfig::isInstanceName,
                        "must be 1 to 128 characters, without @ and slashes"),
                headerKey(Setting.HIFADHI_SHARD_KEY), headerKey(Setting.HIFADHI_PASSWORD),
                optionalText(Setting.HIFADHI_GOSSIP_INSTANCE, HifadhiConfig::isAddress, "must be host or host:port"),
                number(Setting.HIFADHI_CACHE_LIMIT, 0, MAX_CACHE_GIB) << 30, flag(Setting.HIFADHI_HOME_PAGE),
                settings.text(URL).isEmpty() ? Optional.empty() : Optional.ofNullable(url), port);
    }

    private DesktopConfig members(URI url) {
        List<DesktopUrl> urls = list(MEMBER_URLS).stream().flatMap(text -> DesktopUrl.parse(text)
                .or(() -> reject(MEMBER_URLS, "must be addresses such as ssl://HOST:PORT", Optional.empty()))
                .stream()).toList();
        DesktopConfig members = new DesktopConfig(settings.text(MEMBER_HOST), optionalPort(MEMBER_PORT),
                optionalPort(MEMBER_TLS_PORT), urls,
                Optional.ofNullable(url).filter(set -> !settings.text(URL).isEmpty()).map(URI::getHost),
                optionalPath(MEMBER_CERTIFICATE_FILE), optionalPath(MEMBER_KEY_FILE));
        if (members.certificateFile().isPresent() != members.keyFile().isPresent()) {
            errors.add(name(MEMBER_CERTIFICATE_FILE) + " and " + name(MEMBER_KEY_FILE) + " must be set together");
        }
        return members;
    }

    private Optional<Integer> optionalPort(Setting setting) {
        return settings.text(setting).isEmpty() ? Optional.empty() : Optional.of((int) number(setting, 1, MAX_PORT));
    }

    private Optional<SharedKey> headerKey(Setting setting) {
        return optionalText(setting, text -> text.matches("[ -~]+"), "must be printable ASCII")
                .map(text -> new SharedKey(text.getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<String> optionalText(Setting setting, Predicate<String> isValid, String rule) {
        Optional<String> text = Optional.of(settings.text(setting)).filter(value -> !value.isEmpty());
        return text.isEmpty() || isValid.test(text.get()) ? text : reject(setting, rule, Optional.empty());
    }

    private Optional<URI> couchdb() {
        Optional<URI> url = httpUrl(settings.text(DTFC_COUCHDB));
        return url.isPresent() || settings.text(DTFC_COUCHDB).isEmpty() ? url
                : reject(DTFC_COUCHDB, HTTP_URL_RULE, Optional.empty());
    }

    private List<NodeConfig.CopyRule> copyRules() {
        List<NodeConfig.CopyRule> rules = new ArrayList<>();
        for (String text : list(DTFC_COPIES)) {
            Matcher rule = COPY_RULE.matcher(text);
            if (rule.matches() && Integer.parseInt(rule.group(2)) <= MAX_COPIES) {
                rules.add(new NodeConfig.CopyRule(rule.group(1), Integer.parseInt(rule.group(2))));
            } else {
                errors.add(name(DTFC_COPIES) + ": " + text + " must be a pattern and a number from 1 to " + MAX_COPIES
                        + ", such as *.log=1");
            }
        }
        return List.copyOf(rules);
    }

    private Set<ProtocolName> named(Setting setting, String text) {
        Set<ProtocolName> protocols = ProtocolName.named(text);
        if (protocols.isEmpty()) {
            errors.add(name(setting) + ": there is no protocol called " + text);
        }
        return protocols;
    }

    private List<String> list(Setting setting) {
        return Arrays.stream(settings.text(setting).split(",")).map(String::strip)
                .filter(text -> !text.isEmpty()).toList();
    }

    private NodeConfig.Network network(Path data, long slots) {
        List<URI> join = new ArrayList<>();
        settings.joinToken().map(JoinToken::node).ifPresent(join::add);  // first, so that the node creates no drive
        for (String text : list(JOIN)) {
            if (!JoinToken.isToken(text)) {
                httpUrl(text).ifPresentOrElse(join::add, () -> errors.add(name(JOIN) + ": " + JoinToken.redact(text)
                        + " is not a token, so it " + HTTP_URL_RULE));
            } else if (JoinToken.parse(text).isEmpty()) {
                errors.add(name(JOIN) + ": the join token is damaged or incomplete; copy it again");
            }
        }
        long weight = settings.text(WEIGHT).isEmpty() ? slots : number(WEIGHT, 0, MAX_SLOTS);
        Optional<Path> key = flag(OPEN_NETWORK) ? Optional.empty()
                : Optional.of(keyFile(NETWORK_KEY_FILE, data, "network.key"));
        rejectIfOpen(NETWORK_KEY_FILE, !settings.text(NETWORK_KEY_FILE).isEmpty(), "has no key");
        rejectIfOpen(JOIN, settings.joinToken().isPresent(), "needs no token");
        return new NodeConfig.Network(label(NETWORK), key, List.copyOf(join), optionalPath(JOIN_FILE),
                settings.text(ALLOW_PRIVATE_PEERS).isEmpty() ? key.isPresent() : flag(ALLOW_PRIVATE_PEERS),
                label(GROUP), weight, flag(PREFERRED),
                duration(GOSSIP_PERIOD, Duration.ofMillis(50), Duration.ofMinutes(1)),
                duration(HEAL_DELAY, Duration.ofSeconds(1), Duration.ofDays(7)), (int) number(COPIES, 1, MAX_COPIES),
                settings.text(ACK).equals("all") ? MAX_COPIES : (int) number(ACK, 1, MAX_COPIES), partitionBits(),
                size(REPAIR_RATE, MIN_RATE, MAX_RATE));
    }

    private int partitionBits() {
        long partitions = number(PARTITIONS, 1 << MIN_PARTITION_BITS, 1 << MAX_PARTITION_BITS);
        if (partitions != 0 && Long.bitCount(partitions) != 1) {
            reject(PARTITIONS, "must be a power of two", null);
        }
        return Long.numberOfTrailingZeros(Math.max(1, partitions));
    }

    private Path keyFile(Setting setting, Path data, String name) {
        return optionalPath(setting).map(Path::toAbsolutePath).orElse(data.resolve(name));
    }

    private long number(Setting setting, long min, long max) {
        try {
            long number = Long.parseLong(settings.text(setting));
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below, with the range
        }
        return reject(setting, "must be a whole number from " + min + " to " + max, 0L);
    }

    private long size(Setting setting, long min, long max) {
        int errorsBefore = errors.size();
        long size = size(setting, max);
        if (size < min && errors.size() == errorsBefore) {
            return reject(setting, "must be at least " + min + " bytes", min);
        }
        return size;
    }

    private long size(Setting setting, long max) {
        Matcher matcher = SIZE.matcher(settings.text(setting));
        if (matcher.matches()) {
            int shift = matcher.group(2) == null ? 0 : switch (matcher.group(2)) {
                case "KiB" -> 10;
                case "MiB" -> 20;
                default -> 30;
            };
            long number = Long.parseLong(matcher.group(1));
            if (number <= max >> shift) {
                return number << shift;
            }
        }
        return reject(setting, "must be bytes, or a number with KiB, MiB or GiB, up to " + max + " bytes", 0L);
    }

    private Duration duration(Setting setting, Duration min, Duration max) {
        try {
            Duration duration = Duration.parse(settings.text(setting));
            if (duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0) {
                return duration;
            }
        } catch (DateTimeParseException e) {
            // reported below, with the range
        }
        return reject(setting, "must be an ISO-8601 duration such as P30D or PT10S, from " + min + " to " + max,
                Duration.ZERO);
    }

    private Optional<Path> optionalPath(Setting setting) {
        return settings.text(setting).isEmpty() ? Optional.empty() : path(setting);
    }

    private Optional<Path> path(Setting setting) {
        try {
            if (!settings.text(setting).isEmpty()) {
                return Optional.of(Settings.path(settings.text(setting)));
            }
        } catch (InvalidPathException e) {
            // reported below
        }
        return reject(setting, "must be a path", Optional.empty());
    }

    private String label(Setting setting) {
        return LABEL.matcher(settings.text(setting)).matches() ? settings.text(setting)
                : reject(setting, "must be 1 to 64 letters, digits, dots, underscores or hyphens", "");
    }

    private boolean flag(Setting setting) {
        return switch (settings.text(setting)) {
            case "true" -> true;
            case "false" -> false;
            default -> reject(setting, "must be true or false", false);
        };
    }

    private URI url(int port) {
        return httpUrl(settings.text(URL).isEmpty() ? "http://localhost:" + port : settings.text(URL))
                .orElseGet(() -> reject(URL, HTTP_URL_RULE, null));
    }

    private static Optional<URI> httpUrl(String text) {
        try {
            URI url = new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            boolean hasExtras = url.getQuery() != null || url.getFragment() != null || url.getUserInfo() != null;
            boolean isValid = isHttp && Hosts.isCanonical(url) && !hasExtras;
            return isValid ? Optional.of(url) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private Optional<NodeConfig.Jdbc> jdbc() {
        String url = settings.text(JDBC_URL);
        if (url.isEmpty()) {
            for (Setting setting : List.of(JDBC_PASSWORD_FILE, JDBC_OWNER, JDBC_OWNER_PASSWORD_FILE)) {
                if (!settings.text(setting).isEmpty()) {
                    errors.add(name(setting) + " has no effect without " + name(JDBC_URL));
                }
            }
            return Optional.empty();
        }
        checkUrl(JDBC_URL, JDBC_PASSWORD_FILE);
        NodeConfig.Role runner = new NodeConfig.Role(roleName(JDBC_USER), password(JDBC_PASSWORD_FILE));
        NodeConfig.Role owner = settings.text(JDBC_OWNER).isEmpty() ? runner
                : new NodeConfig.Role(roleName(JDBC_OWNER), password(JDBC_OWNER_PASSWORD_FILE));
        return Optional.of(new NodeConfig.Jdbc(url, runner, owner));
    }

    private NodeConfig.Directory directory() {
        Duration restoreWindow = duration(RESTORE_WINDOW, Duration.ZERO, Duration.ofDays(366));
        Duration storeRepairDelay = duration(STORE_REPAIR_DELAY, Duration.ofSeconds(1), Duration.ofDays(30));
        int pool = (int) number(Setting.DIRECTORY_POOL, 2, 200);
        boolean isEmbedded = flag(DIRECTORY_EMBEDDED);
        if (settings.text(DIRECTORY_JDBC_URL).isEmpty()) {
            return new NodeConfig.Directory(Optional.empty(), isEmbedded, pool, restoreWindow, storeRepairDelay);
        }
        if (isEmbedded) {
            errors.add(name(DIRECTORY_EMBEDDED) + "=true conflicts with " + name(DIRECTORY_JDBC_URL) + ": remove one");
        }
        checkUrl(DIRECTORY_JDBC_URL, DIRECTORY_JDBC_PASSWORD_FILE);
        rejectIfOpen(DIRECTORY_JDBC_URL, true, "shares no files and folders");
        NodeConfig.Role role = new NodeConfig.Role(roleName(DIRECTORY_JDBC_USER),
                password(DIRECTORY_JDBC_PASSWORD_FILE));
        NodeConfig.Role owner = settings.text(Setting.DIRECTORY_JDBC_OWNER).isEmpty() ? role
                : new NodeConfig.Role(roleName(Setting.DIRECTORY_JDBC_OWNER),
                        password(Setting.DIRECTORY_JDBC_OWNER_PASSWORD_FILE));
        return new NodeConfig.Directory(
                Optional.of(new NodeConfig.Jdbc(settings.text(DIRECTORY_JDBC_URL), role, owner)),
                false, pool, restoreWindow, storeRepairDelay);
    }

    private void rejectIfOpen(Setting setting, boolean isSet, String reason) {
        if (isSet && settings.text(OPEN_NETWORK).equals("true")) {
            reject(setting, "conflicts with " + name(OPEN_NETWORK) + "=true: an open network " + reason, null);
        }
    }

    private void checkUrl(Setting url, Setting passwordFile) {
        if (!settings.text(url).startsWith("jdbc:postgresql:")) {
            reject(url, "must start with jdbc:postgresql:", null);
        } else if (settings.text(url).contains("password=")) {
            errors.add(name(url) + " must not contain a password: put it in the file named by " + name(passwordFile));
        } else if (!hasCanonicalHosts(settings.text(url))) {
            errors.add(name(url) + ": " + Hosts.RULE);
        }
    }

    private static boolean hasCanonicalHosts(String jdbcUrl) {
        Matcher hosts = JDBC_HOSTS.matcher(jdbcUrl);
        return !hosts.lookingAt() || Stream.of(hosts.group(1).split(","))
                .allMatch(hostAndPort -> Hosts.isCanonical(hostAndPort.replaceFirst(":\\d+$", "")));
    }

    private String roleName(Setting setting) {
        return ROLE_NAME.matcher(settings.text(setting)).matches() ? settings.text(setting)
                : reject(setting, "must be a role name of letters, digits and . _ @ -", "");
    }

    private String password(Setting setting) {
        if (settings.text(setting).isEmpty()) {
            return "";
        }
        Optional<Path> file = path(setting);
        try {
            if (file.isPresent() && Files.size(file.get()) <= PASSWORD_FILE_MAX_BYTES) {
                return Files.readString(file.get()).strip();
            }
        } catch (IOException e) {
            return reject(setting, "names a file that cannot be read (" + e.getClass().getSimpleName() + ")", "");
        }
        return reject(setting, "names a file of more than " + PASSWORD_FILE_MAX_BYTES + " bytes", "");
    }

    private List<AddressRange> ranges(Setting setting) {
        List<AddressRange> ranges = new ArrayList<>();
        for (String text : list(setting)) {
            AddressRange.parse(text).ifPresentOrElse(ranges::add, () -> errors.add(name(setting)
                    + ": " + text + " is neither an IP address nor a range such as 10.0.0.0/8"));
        }
        return List.copyOf(ranges);
    }

    private <T> T reject(Setting setting, String rule, T fallback) {
        errors.add(name(setting) + " " + rule + "; it is '" + settings.redactedText(setting) + "'");
        return fallback;
    }

    private static String name(Setting setting) {
        return setting.environmentKey();
    }
}
