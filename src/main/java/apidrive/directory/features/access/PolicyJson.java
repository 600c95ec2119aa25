package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/** Reads the JSON of a bucket policy. Methods throw MALFORMED_POLICY. */
final class PolicyJson {
    private static final int MAX_BYTES = 20 * 1024;  // as at AWS

    private PolicyJson() {
    }

    static Document document(String text) {
        byte[] json = text.getBytes(UTF_8);
        if (json.length > MAX_BYTES || !text.strip().startsWith("{") || text.contains("\0")) {
            throw refusal("a policy is a JSON object of at most " + MAX_BYTES + " bytes");
        }
        try {
            return Format.readStrictJson(json);
        } catch (ProblemException e) {
            throw MALFORMED_POLICY.because(e.detail(), e);
        }
    }

    static Map<String, Object> members(Object value, String what, String... names) {
        String supported = what + " is an object with " + String.join(", ", names);
        if (!(value instanceof Document object) || object.members().isEmpty()) {
            throw refusal(supported);
        }
        for (String name : object.members().keySet()) {
            if (!List.of(names).contains(name)) {
                throw refusal("'" + name + "' is misspelt or not supported; " + supported);
            }
        }
        return object.members();
    }

    static Object required(Map<String, Object> members, String name) {
        return Optional.ofNullable(members.get(name)).orElseThrow(() -> refusal(name + " is missing"));
    }

    static List<?> list(Object value) {
        if (value instanceof List<?> items && items.isEmpty()) {
            throw refusal("a list in the policy is empty");
        }
        return value instanceof List<?> items ? items : Arrays.asList(value);
    }

    static List<String> texts(Object value) {
        if (!list(value).stream().allMatch(String.class::isInstance)) {
            throw refusal("versions, principals, actions, resources, addresses and prefixes must be strings");
        }
        return list(value).stream().map(String.class::cast).toList();
    }

    static ProblemException refusal(String reason) {
        return MALFORMED_POLICY.because(reason);
    }
}
