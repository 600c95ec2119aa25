package apidrive.legacy.cloudstrype.files;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.wire.Document;
import apidrive.directory.protocols.legacy.Annotations;
import apidrive.legacy.cloudstrype.Input;
import apidrive.legacy.cloudstrype.InvalidField;

/**
 * The metadata that a client saves.
 *
 * @param tags       replace those of the entry
 * @param attributes replace those of the entry
 * @param others     fields that a file object does not have; each sets one attribute
 */
record MetadataUpdate(Optional<List<String>> tags, Optional<Document> attributes, Map<String, Object> others)
        implements Annotations.Edit {
    /** These are not saved as attributes, so that a client can send back the object that it has read. */
    private static final Set<String> KNOWN = Set.of("id", "uid", "name", "extension", "path", "size", "md5", "sha1",
            "mime", "created", "tags", "attrs", "version", "versions", "chunks", "shared_with", "dirs", "files");

    /** Throws {@link InvalidField}. */
    static MetadataUpdate of(Input input) {
        Document body = input.form().document();
        Optional<Document> attributes = body.get("attrs", Document.class);
        if (attributes.isEmpty() && body.get("attrs").isPresent()) {
            throw new InvalidField("attrs", "send a JSON object");
        }
        Map<String, Object> others = new LinkedHashMap<>(body.members());
        others.keySet().removeAll(KNOWN);
        return new MetadataUpdate(input.texts("tags"), attributes, others);
    }

    @Override
    public void apply(Set<String> savedTags, Map<String, Object> savedAttributes) {
        tags.ifPresent(all -> {
            savedTags.clear();
            savedTags.addAll(all);
        });
        attributes.ifPresent(all -> {
            savedAttributes.clear();
            savedAttributes.putAll(all.members());
        });
        savedAttributes.putAll(others);
    }
}
