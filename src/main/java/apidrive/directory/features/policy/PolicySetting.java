package apidrive.directory.features.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.Setting;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;

/**
 * A setting of a node that overrides one member of the {@link DrivePolicy}.
 *
 * @param override a document with that one member
 */
public record PolicySetting(NodeId node, Document override) {
    private static final Map<String, Setting> SETTINGS = Map.of(DrivePolicy.PUBLIC_ACCESS, Setting.PUBLIC_ACCESS,
            DrivePolicy.OLDER_PROTOCOLS, Setting.PROTOCOLS, DrivePolicy.REGISTRATION, Setting.REGISTRATION);

    /** Returns those that an operator has set. A node in a Hifadhi shard keeps its protocols, or the shard breaks. */
    static List<PolicySetting> of(NodeId node, NodeConfig config) {
        List<Document> overrides = new ArrayList<>();
        config.access().publicAccess()
                .ifPresent(access -> overrides.add(new Document().with(DrivePolicy.PUBLIC_ACCESS, access.text())));
        config.access().isRegistrationOpen()
                .ifPresent(isOpen -> overrides.add(new Document().with(DrivePolicy.REGISTRATION, isOpen)));
        if (!config.settings().text(Setting.PROTOCOLS).isEmpty() || config.hifadhi().key().isPresent()) {
            overrides.add(new Document().with(DrivePolicy.OLDER_PROTOCOLS, config.protocols().open().stream()
                    .map(ProtocolName::system).filter(ProtocolName.OLDER_SYSTEMS::contains).distinct().toList()));
        }
        return overrides.stream().map(override -> new PolicySetting(node, override)).toList();
    }

    /** Returns the policy under these settings. If several of them override one member, the strictest applies. */
    static DrivePolicy apply(List<PolicySetting> settings, DrivePolicy chosen) {
        DrivePolicy policy = chosen;
        for (String member : SETTINGS.keySet()) {
            DrivePolicy before = policy;
            policy = settings.stream().filter(setting -> setting.member().equals(member))
                    .map(setting -> before.with(setting.override)).reduce(DrivePolicy::restrictedTo).orElse(before);
        }
        return policy;
    }

    /** The name of the member, such as {@link DrivePolicy#PUBLIC_ACCESS}. */
    public String member() {
        return override.members().keySet().iterator().next();
    }

    public Setting setting() {
        return SETTINGS.get(member());
    }
}
