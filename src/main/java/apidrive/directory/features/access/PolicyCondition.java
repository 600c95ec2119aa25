package apidrive.directory.features.access;

import static apidrive.directory.features.access.PolicyJson.list;
import static apidrive.directory.features.access.PolicyJson.members;
import static apidrive.directory.features.access.PolicyJson.refusal;
import static apidrive.directory.features.access.PolicyJson.texts;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.config.AddressRange;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;

/**
 * One operator in the Condition of a policy's statement. As in AWS IAM, it holds if any of its values matches, and a
 * negated one if none does. No value matches a key that the request lacks.
 */
public record PolicyCondition(String operator, List<Predicate<Request>> values) {
    static final String[] OPERATORS =
            {"Bool", "IpAddress", "NotIpAddress", "StringEquals", "StringNotEquals", "StringLike", "StringNotLike"};

    /** What conditions can ask about a request. {@code prefix} is empty unless it lists objects or versions. */
    public record Request(boolean isSecure, InetAddress address, Optional<String> prefix) {
        /** For error messages, such as "without TLS from 192.0.2.1". */
        String origin() {
            return (isSecure ? "with" : "without") + " TLS from " + address.getHostAddress();
        }
    }

    /** Reads the Condition of a statement, which holds if all its operators do. Throws MALFORMED_POLICY. */
    static List<PolicyCondition> read(Object condition) {
        return members(condition, "Condition", OPERATORS).entrySet().stream()
                .map(one -> read(one.getKey(), one.getValue())).toList();
    }

    static boolean allHold(List<PolicyCondition> conditions, Request request) {
        return conditions.stream().allMatch(one ->
                one.values.stream().anyMatch(value -> value.test(request)) != one.operator.contains("Not"));
    }

    static boolean isOnPrefix(String operator) {
        return operator.startsWith("String");
    }

    private static PolicyCondition read(String operator, Object keys) {
        String key = isOnPrefix(operator) ? "s3:prefix"
                : operator.equals("Bool") ? "aws:SecureTransport" : "aws:SourceIp";
        if (!(keys instanceof Document named) || named.members().size() != 1 || named.get(key).isEmpty()) {
            throw refusal(operator + " supports the key " + key + ", and no other");
        }
        Object values = named.get(key).orElseThrow();
        return new PolicyCondition(operator, operator.equals("Bool")
                ? list(values).stream().map(PolicyCondition::transport).toList()
                : texts(values).stream().map(text -> isOnPrefix(operator) ? prefix(operator, text) : range(text))
                        .toList());
    }

    private static Predicate<Request> transport(Object value) {
        String text = LowerCase.of(String.valueOf(value));
        if (!text.matches("true|false")) {
            throw refusal("aws:SecureTransport is true or false");
        }
        return request -> request.isSecure() == text.equals("true");
    }

    private static Predicate<Request> range(String text) {
        AddressRange range = AddressRange.parse(text)
                .orElseThrow(() -> refusal("'" + text + "' is not an address, or a range such as 192.0.2.0/24"));
        return request -> range.contains(request.address());
    }

    private static Predicate<Request> prefix(String operator, String text) {
        Wildcard pattern = new Wildcard(text);
        Predicate<String> matches = operator.endsWith("Like") ? pattern::matches : text::equals;
        return request -> request.prefix().filter(matches).isPresent();
    }
}
