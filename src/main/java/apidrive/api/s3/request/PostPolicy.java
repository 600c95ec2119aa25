package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.google.common.base.Strings;

/**
 * The signed policy of a presigned POST ("POST Policy" in the Amazon S3 API Reference).
 *
 * @param minBytes the smallest file that the form may send
 * @param maxBytes the largest one
 */
public record PostPolicy(Instant expiration, List<Condition> conditions, long minBytes, long maxBytes) {
    /** The fields that need no condition. A checksum can only make an upload fail. */
    private static final Pattern UNRESTRICTED = Pattern.compile("policy|signature|awsaccesskeyid|x-ignore-.*"
            + "|x-amz-(signature|algorithm|credential|date|checksum-.*)");

    /** A field, by its name in lower case, must equal {@code value} or begin with it. */
    public record Condition(String field, boolean isPrefix, String value) {
    }

    /** Reads the field {@code policy}, which is JSON in Base64. Throws InvalidPolicyDocument and MALFORMED. */
    public static PostPolicy parse(String base64) {
        try {
            Document policy = Format.readSmallJson(Base64.getMimeDecoder().decode(base64));
            if (!policy.members().keySet().containsAll(Set.of("expiration", "conditions"))) {
                throw invalid("It needs an expiration and conditions, with these names in lower case.");
            }
            List<?> sent = policy.get("conditions", List.class).orElseThrow(() -> invalid("It has no conditions."));
            List<Condition> conditions = new ArrayList<>();
            long min = 0;
            long max = Long.MAX_VALUE;
            for (Object one : sent) {
                List<String> terms = terms(one);
                if (terms.get(0).equalsIgnoreCase("content-length-range")) {
                    min = Math.max(min, size(terms.get(1)));
                    max = Math.min(max, size(terms.get(2)));
                } else {
                    conditions.add(condition(terms));
                }
            }
            return new PostPolicy(Instant.parse(policy.text("expiration").orElse("")), conditions, min, max);
        } catch (DateTimeException _) {
            throw invalid("Its expiration must be a time such as 2030-01-01T12:00:00Z.");
        } catch (IllegalArgumentException _) {
            throw invalid("It is not Base64.");
        }
    }

    /** Throws FORBIDDEN unless the policy is valid now, and allows each field. Their names are in lower case. */
    public void check(Map<String, String> fields, Instant now) {
        if (!now.isBefore(expiration)) {
            throw FORBIDDEN.because("the policy has expired");
        }
        // Browsers use the last media type of a list, so each one must have the prefix.
        String startOfTypes = Stream.of(fields.getOrDefault("content-type", "").split(", *", -1))
                .reduce(Strings::commonPrefix).orElseThrow();
        for (Condition condition : conditions) {
            String sent = fields.getOrDefault(condition.field(), "");
            String start = condition.field().equals("content-type") ? startOfTypes : sent;
            boolean isMet =
                    condition.isPrefix() ? start.startsWith(condition.value()) : sent.equals(condition.value());
            if (!isMet) {
                throw FORBIDDEN.because("the field " + condition.field() + " does not meet the policy");
            }
        }
        Set<String> covered = conditions.stream().map(Condition::field).collect(Collectors.toSet());
        for (String name : fields.keySet()) {
            if (!covered.contains(name) && !UNRESTRICTED.matcher(name).matches()) {
                throw FORBIDDEN.because("the policy has no condition for the field " + name);
            }
        }
    }

    /** Returns a condition as an operator and two operands; {@code {"a": "b"}} means {@code ["eq", "$a", "b"]}. */
    private static List<String> terms(Object condition) {
        if (condition instanceof Document object && object.members().size() == 1) {
            Map.Entry<String, Object> member = object.members().entrySet().iterator().next();
            return List.of("eq", "$" + member.getKey(), String.valueOf(member.getValue()));
        }
        if (condition instanceof List<?> terms && terms.size() == 3) {
            return terms.stream().map(String::valueOf).toList();
        }
        throw invalid("A condition is an object with one member, or an array of three.");
    }

    private static Condition condition(List<String> terms) {
        boolean isPrefix = terms.get(0).equalsIgnoreCase("starts-with");
        if (!isPrefix && !terms.get(0).equalsIgnoreCase("eq") || !terms.get(1).startsWith("$")) {
            throw invalid("A condition is eq or starts-with, and names a field with $.");
        }
        return new Condition(LowerCase.of(terms.get(1).substring(1)), isPrefix, terms.get(2));
    }

    private static long size(String digits) {
        try {
            return Optional.of(Long.parseLong(digits)).filter(size -> size >= 0)
                    .orElseThrow(NumberFormatException::new);
        } catch (NumberFormatException _) {
            throw invalid("The bounds of content-length-range are numbers of bytes.");
        }
    }

    private static S3Failure invalid(String reason) {
        return S3Error.INVALID_POLICY_DOCUMENT.because("The policy is not valid. " + reason);
    }
}
