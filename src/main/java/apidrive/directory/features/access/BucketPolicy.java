package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Subjects;

/**
 * Reads a bucket policy in the grammar of AWS IAM. It refuses all that it does not know or cannot enforce, because an
 * ignored condition or denial would allow more than the author meant.
 *
 * @param accounts returns the subject of the account or group with a name
 */
record BucketPolicy(String bucket, Function<String, Optional<String>> accounts) {
    private static final int MAX_BYTES = 20 * 1024;  // as at AWS
    /** Each request of another client reads all grants of the bucket. */
    private static final int MAX_GRANTS = 200;
    private static final Pattern RESOURCE = Pattern.compile("arn:aws:s3:::([^/]+)(?:/(.+))?", Pattern.DOTALL);
    private static final Pattern PRINCIPAL = Pattern.compile("arn:aws:iam::(?:([^:]+):root|:user/(.+))");
    private static final Pattern UNSUPPORTED_IN_KEY = Pattern.compile("[*?\\x00]|\\$\\{");

    /** One key, or all keys with a prefix. */
    private record Keys(String key, boolean isPrefix) {
        static final Keys ALL = new Keys("", true);
    }

    /** Returns the grants of a policy; at least one. Throws MALFORMED_POLICY. */
    List<Grant> read(String text) {
        Map<String, Object> policy = members(document(text), "a policy", "Version", "Id", "Statement");
        if (!List.of("2012-10-17", "2008-10-17").containsAll(texts(policy.getOrDefault("Version", "2008-10-17")))) {
            throw refusal("Version must be 2012-10-17");
        }
        List<Grant> grants = new ArrayList<>();
        for (Object statement : list(required(policy, "Statement"))) {
            addStatement(grants, members(statement, "a statement", "Sid", "Effect", "Principal", "Action", "Resource",
                    "Condition"));
        }
        return grants;
    }

    private void addStatement(List<Grant> grants, Map<String, Object> statement) {
        if (!"Allow".equals(required(statement, "Effect"))) {
            throw refusal("Effect must be Allow; this drive has no denials, and allows others only what is listed");
        }
        Set<BucketAction> actions = texts(required(statement, "Action")).stream()
                .flatMap(name -> actions(name).stream()).collect(Collectors.toSet());
        List<Keys> listed = statement.containsKey("Condition") ? prefixes(statement.get("Condition"), actions)
                : List.of(Keys.ALL);
        List<String> subjects = subjects(required(statement, "Principal"));
        int before = grants.size();
        for (String resource : texts(required(statement, "Resource"))) {
            Matcher arn = RESOURCE.matcher(resource);
            if (!arn.matches() || !List.of(bucket, "*").contains(arn.group(1))) {
                throw refusal("the Resource '" + resource + "' is not arn:aws:s3:::" + bucket + " or a key in it");
            }
            if (arn.group(2) == null) {
                add(grants, subjects, only(actions, action -> !action.isOnObjects()), listed);
            }
            if (arn.group(2) != null || arn.group(1).equals("*")) {
                add(grants, subjects, only(actions, BucketAction::isOnObjects),
                        List.of(arn.group(2) == null ? Keys.ALL : keys(arn.group(2))));
            }
        }
        if (grants.size() == before) {
            throw refusal("no Action of a statement applies to its Resource; objects are arn:aws:s3:::" + bucket
                    + "/*, and the bucket is arn:aws:s3:::" + bucket);
        }
    }

    private static void add(List<Grant> grants, List<String> subjects, Set<BucketAction> actions, List<Keys> all) {
        for (Keys keys : actions.isEmpty() ? List.<Keys>of() : all) {
            subjects.forEach(subject -> grants.add(new Grant(subject, actions, keys.key(), keys.isPrefix())));
            if (grants.size() > MAX_GRANTS) {
                throw refusal("a policy has at most " + MAX_GRANTS + " combinations of a principal and a resource");
            }
        }
    }

    private List<String> subjects(Object principal) {
        if ("*".equals(principal)) {
            return List.of(Subjects.EVERYBODY);
        }
        return members(principal, "Principal", "AWS", "CanonicalUser").values().stream()
                .flatMap(names -> texts(names).stream()).distinct().map(this::subject).toList();
    }

    private String subject(String principal) {
        if (principal.equals("*")) {
            return Subjects.EVERYBODY;
        }
        return accounts.apply(PRINCIPAL.matcher(principal).replaceFirst("$1$2")).orElseThrow(() -> refusal(
                "the Principal '" + principal + "' is no account or group; write * or arn:aws:iam::NAME:root"));
    }

    /** A name that ends in a star stands for those of our actions that begin with it. Case does not matter. */
    private static Set<BucketAction> actions(String name) {
        String wanted = LowerCase.of(name);
        Predicate<String> matches = wanted.endsWith("*")
                ? text -> text.startsWith(wanted.substring(0, wanted.length() - 1)) : wanted::equals;
        Set<BucketAction> actions =
                only(Set.of(BucketAction.values()), action -> matches.test(LowerCase.of(action.text())));
        if (actions.isEmpty()) {
            throw refusal("the Action '" + name + "' cannot be allowed to others; these can: "
                    + String.join(", ", Arrays.stream(BucketAction.values()).map(BucketAction::text).toList()));
        }
        return actions;
    }

    /** A listing with exactly one prefix returns all keys that begin with it, so both operators give prefixes. */
    private static List<Keys> prefixes(Object condition, Set<BucketAction> actions) {
        Map<String, Object> operators = members(condition, "Condition", "StringEquals", "StringLike");
        if (operators.size() > 1 || !actions.stream().allMatch(BucketAction::isListing)) {
            throw refusal("a Condition has one operator, and limits only s3:ListBucket and s3:ListBucketVersions");
        }
        String operator = operators.keySet().iterator().next();
        List<Keys> prefixes = texts(members(operators.get(operator), operator, "s3:prefix").get("s3:prefix")).stream()
                .map(BucketPolicy::keys).toList();
        if (operator.equals("StringEquals") && prefixes.stream().anyMatch(Keys::isPrefix)) {
            throw refusal("StringEquals takes a * literally; use StringLike");
        }
        return prefixes.stream().map(keys -> new Keys(keys.key(), true)).toList();
    }

    private static Keys keys(String pattern) {
        boolean isPrefix = pattern.endsWith("*");
        String key = isPrefix ? pattern.substring(0, pattern.length() - 1) : pattern;
        if (UNSUPPORTED_IN_KEY.matcher(key).find() || !UTF_8.newEncoder().canEncode(key)) {
            throw refusal("'" + pattern + "' is not a key, or a prefix with one * at its end; other wildcards and "
                    + "variables are not supported");
        }
        return new Keys(key, isPrefix);
    }

    private static Set<BucketAction> only(Set<BucketAction> actions, Predicate<BucketAction> condition) {
        return actions.stream().filter(condition).collect(Collectors.toSet());
    }

    private static Document document(String text) {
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

    private static Map<String, Object> members(Object value, String what, String... names) {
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

    private static Object required(Map<String, Object> members, String name) {
        return Optional.ofNullable(members.get(name)).orElseThrow(() -> refusal(name + " is missing"));
    }

    private static List<?> list(Object value) {
        if (value instanceof List<?> items && items.isEmpty()) {
            throw refusal("a list in the policy is empty");
        }
        return value instanceof List<?> items ? items : Arrays.asList(value);
    }

    private static List<String> texts(Object value) {
        if (!list(value).stream().allMatch(String.class::isInstance)) {
            throw refusal("versions, principals, actions, resources and prefixes must be strings");
        }
        return list(value).stream().map(String.class::cast).toList();
    }

    private static ProblemException refusal(String reason) {
        return MALFORMED_POLICY.because(reason);
    }
}
