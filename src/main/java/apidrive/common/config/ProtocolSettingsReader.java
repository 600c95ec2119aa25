package apidrive.common.config;

import static apidrive.common.config.Setting.*;
import static apidrive.common.config.SettingValues.HTTP_URL_RULE;
import static apidrive.common.config.SettingValues.MAX_COPIES;
import static apidrive.common.config.SettingValues.MAX_PORT;
import static apidrive.common.config.SettingValues.MAX_TRANSFERS;
import static apidrive.common.config.SettingValues.httpUrl;
import static apidrive.common.config.SettingValues.name;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.name.BucketName;
import apidrive.common.text.LowerCase;

/** Reads the settings of the protocols besides the native API. */
final class ProtocolSettingsReader {
    private static final Pattern PORT_PROTOCOL = Pattern.compile("(\\d{1,5}) *= *([a-z0-9-]+)");
    private static final Pattern COPY_RULE = Pattern.compile("([^=\\s]+) *= *([1-9])");
    private static final String NONE = "none";
    private static final long MAX_CACHE_GIB = 1_000_000;

    private final SettingValues values;

    ProtocolSettingsReader(SettingValues values) {
        this.values = values;
    }

    NodeConfig.Protocols protocols(List<URI> ownUrls, int port) {
        Set<ProtocolName> open = values.text(PROTOCOLS).isEmpty() ? EnumSet.allOf(ProtocolName.class)
                : EnumSet.noneOf(ProtocolName.class);
        if (!values.text(PROTOCOLS).equals(NONE)) {
            values.list(PROTOCOLS).forEach(text -> open.addAll(named(PROTOCOLS, text)));
        }
        Map<Integer, Set<ProtocolName>> ports = new TreeMap<>();
        for (String text : values.list(PORT_PROTOCOLS)) {
            Matcher rule = PORT_PROTOCOL.matcher(text);
            int number = rule.matches() ? Integer.parseInt(rule.group(1)) : 0;
            if (number < 1 || number > MAX_PORT) {
                values.addError(name(PORT_PROTOCOLS) + ": " + text
                        + " must be PORT=PROTOCOL, such as 9991=sos-upload");
            } else if (number == port) {
                values.addError(name(PORT_PROTOCOLS) + " must not name " + name(PORT)
                        + ", which other nodes connect to");
            } else {
                ports.computeIfAbsent(number, _ -> EnumSet.noneOf(ProtocolName.class))
                        .addAll(named(PORT_PROTOCOLS, rule.group(2)));
            }
        }
        return new NodeConfig.Protocols(open, ports, values.flag(SOS_STRICT), s3Domain(ownUrls), s3Key(),
                new NodeConfig.Dtfc(values.flag(DTFC_HTTPS), values.flag(DTFC_PERMANENT_DELETES),
                        (int) values.number(DTFC_TRANSFERS, 0, MAX_TRANSFERS), copyRules(),
                        values.optionalPath(DTFC_PEER_FILE),
                        couchdb()));
    }

    HifadhiConfig hifadhi(URI url, int port) {
        values.requireTogether(Setting.HIFADHI_PASSWORD, Setting.HIFADHI_SHARD_KEY);
        values.requireTogether(Setting.HIFADHI_GOSSIP_INSTANCE, Setting.HIFADHI_SHARD_KEY);
        return new HifadhiConfig(
                values.optionalText(Setting.HIFADHI_INSTANCE_NAME, HifadhiConfig::isInstanceName,
                        "must be 1 to 128 characters, without @ and slashes"),
                headerKey(Setting.HIFADHI_SHARD_KEY), headerKey(Setting.HIFADHI_PASSWORD),
                values.optionalText(Setting.HIFADHI_GOSSIP_INSTANCE, HifadhiConfig::isAddress,
                        "must be host or host:port"),
                values.number(Setting.HIFADHI_CACHE_LIMIT, 0, MAX_CACHE_GIB) << 30,
                        values.flag(Setting.HIFADHI_HOME_PAGE),
                values.text(URL).isEmpty() ? Optional.empty() : Optional.of(url), port);
    }

    private Optional<String> s3Domain(List<URI> ownUrls) {
        String domain = LowerCase.of(values.text(Setting.S3_DOMAIN));
        if (domain.isEmpty()) {
            return Optional.empty();
        }
        if (!domain.matches("[a-z0-9-]+(\\.[a-z0-9-]+)*")) {
            values.addError(name(Setting.S3_DOMAIN) + " must be a host name, such as s3.example.org");
        } else if (ownUrls.stream().map(url -> "." + LowerCase.of(url.getHost()))
                .anyMatch(host -> host.endsWith("." + domain))) {
            values.addError(name(Setting.S3_DOMAIN) + " must not include the host of " + name(Setting.URL) + " or "
                    + name(Setting.PUBLIC_URL));
        }
        return Optional.of(domain);
    }

    private Optional<S3Key> s3Key() {
        Optional<String> id = values.optionalText(Setting.S3_ACCESS_KEY, S3Key.ID.asMatchPredicate(), S3Key.ID_RULE);
        Optional<String> secret =
                values.optionalText(Setting.S3_SECRET_KEY, S3Key.SECRET.asMatchPredicate(), S3Key.SECRET_RULE);
        List<String> buckets = values.list(Setting.S3_BUCKETS);
        buckets.stream().filter(bucket -> !BucketName.isHostName(bucket))
                .forEach(bucket -> values.addError(name(Setting.S3_BUCKETS) + ": " + bucket + ": " + BucketName.RULE));
        values.requireTogether(Setting.S3_ACCESS_KEY, Setting.S3_SECRET_KEY);
        values.requireTogether(Setting.S3_SECRET_KEY, Setting.S3_ACCESS_KEY);
        values.requireTogether(Setting.S3_BUCKETS, Setting.S3_ACCESS_KEY);
        return id.flatMap(known -> secret.map(text -> new S3Key(known, text, buckets)));
    }

    private Optional<SharedKey> headerKey(Setting setting) {
        return values.optionalText(setting, text -> text.matches("[ -~]+"), "must be printable ASCII")
                .map(text -> new SharedKey(text.getBytes(StandardCharsets.UTF_8)));
    }

    private Optional<URI> couchdb() {
        Optional<URI> url = httpUrl(values.text(DTFC_COUCHDB));
        return url.isPresent() || values.text(DTFC_COUCHDB).isEmpty() ? url
                : values.reject(DTFC_COUCHDB, HTTP_URL_RULE, Optional.empty());
    }

    private List<NodeConfig.CopyRule> copyRules() {
        List<NodeConfig.CopyRule> rules = new ArrayList<>();
        for (String text : values.list(DTFC_COPIES)) {
            Matcher rule = COPY_RULE.matcher(text);
            if (rule.matches() && Integer.parseInt(rule.group(2)) <= MAX_COPIES) {
                rules.add(new NodeConfig.CopyRule(rule.group(1), Integer.parseInt(rule.group(2))));
            } else {
                values.addError(name(DTFC_COPIES) + ": " + text + " must be a pattern and a number from 1 to "
                        + MAX_COPIES
                        + ", such as *.log=1");
            }
        }
        return List.copyOf(rules);
    }

    private Set<ProtocolName> named(Setting setting, String text) {
        Set<ProtocolName> protocols = ProtocolName.named(text);
        if (protocols.isEmpty()) {
            values.addError(name(setting) + ": there is no protocol called " + text);
        }
        return protocols;
    }
}
