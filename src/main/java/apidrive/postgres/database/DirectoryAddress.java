package apidrive.postgres.database;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;

import apidrive.common.config.NodeConfig;

/**
 * How another machine reaches the directory. It contains passwords.
 *
 * @param host  the node on whose machine the directory or its primary is; empty for a database of its own
 * @param group present for an embedded directory, whose primary can change
 */
public record DirectoryAddress(NodeConfig.Jdbc jdbc, Optional<UUID> host, Optional<Group> group) {
    /** The id of the nodes that replicate an embedded directory, and the epoch of their primary. */
    public record Group(UUID id, long epoch) {
    }

    /** Returns the id of the group. */
    public Optional<UUID> groupId() {
        return group.map(Group::id);
    }

    /** Reads {@link #text}; throws IllegalArgumentException for other text. */
    static DirectoryAddress parse(String text) {
        Properties fields = new Properties();
        try {
            fields.load(new StringReader(text));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new DirectoryAddress(new NodeConfig.Jdbc(field(fields, "url"), role(fields, "user"),
                role(fields, "owner")), Optional.ofNullable(fields.getProperty("host")).map(UUID::fromString),
                Optional.ofNullable(fields.getProperty("group"))
                        .map(id -> new Group(UUID.fromString(id), Long.parseLong(field(fields, "epoch")))));
    }

    /** Returns the address as a properties file. */
    String text() {
        Properties fields = new Properties();
        fields.setProperty("url", jdbc.url());
        fields.setProperty("user", jdbc.runner().name());
        fields.setProperty("user-password", jdbc.runner().password());
        fields.setProperty("owner", jdbc.owner().name());
        fields.setProperty("owner-password", jdbc.owner().password());
        host.ifPresent(node -> fields.setProperty("host", node.toString()));
        group.ifPresent(known -> {
            fields.setProperty("group", known.id().toString());
            fields.setProperty("epoch", Long.toString(known.epoch()));
        });
        StringWriter text = new StringWriter();
        try {
            fields.store(text, "Where the directory is. The node asks its peers again when this is out of date.");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static NodeConfig.Role role(Properties fields, String name) {
        return new NodeConfig.Role(field(fields, name), field(fields, name + "-password"));
    }

    private static String field(Properties fields, String name) {
        return Optional.ofNullable(fields.getProperty(name))
                .orElseThrow(() -> new IllegalArgumentException("the address of the directory has no " + name));
    }
}
