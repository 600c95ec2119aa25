package apidrive.directory.features.access;

import static apidrive.directory.features.access.PolicyJson.document;
import static apidrive.directory.features.access.PolicyJson.list;
import static apidrive.directory.features.access.PolicyJson.members;
import static apidrive.directory.features.access.PolicyJson.refusal;
import static apidrive.directory.features.access.PolicyJson.required;
import static apidrive.directory.features.access.PolicyJson.texts;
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

import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Subjects;
import com.google.common.collect.Maps;

/**
 * Reads a bucket policy in the grammar of AWS IAM. It refuses all that it does not know or cannot enforce, because an
 * ignored condition or denial would allow more than the author meant.
 *
 * @param accounts returns the subject of the account or group with a name
 */
record BucketPolicy(String bucket, Function<String, Optional<String>> accounts) {
    /** Each request of another client reads all grants of the bucket. */
    private static final int MAX_GRANTS = 200;
    private static final Pattern RESOURCE = Pattern.compile("arn:aws:s3:::([^/]+)(?:/(.+))?", Pattern.DOTALL);
    private static final Pattern PRINCIPAL = Pattern.compile("arn:aws:iam::(?:([^:]+):root|:user/(.+))");
    private static final Pattern UNSUPPORTED_IN_KEY = Pattern.compile("[*?\\x00]|\\$\\{");

    /** One key, or all keys with a prefix. */
    private record Keys(String key, boolean isPrefix) {
        static final Keys ALL = new Keys("", true);
    }

    /** Returns the grants of a policy; none if it only denies. Throws MALFORMED_POLICY. */
    List<Grant> read(String text) {
        List<Grant> grants = new ArrayList<>();
        for (Map<String, Object> statement : statements(text)) {
            List<Matcher> resources = texts(required(statement, "Resource")).stream().map(this::arn).toList();
            if (!isDeny(statement)) {
                addStatement(grants, statement, resources);
            }
        }
        return grants;
    }

    /** Returns the members of each statement. Throws MALFORMED_POLICY. */
    static List<Map<String, Object>> statements(String text) {
        Map<String, Object> policy = members(document(text), "a policy", "Version", "Id", "Statement");
        if (!List.of("2012-10-17", "2008-10-17").containsAll(texts(policy.getOrDefault("Version", "2008-10-17")))) {
            throw refusal("Version must be 2012-10-17");
        }
        return list(required(policy, "Statement")).stream().map(statement ->
                members(statement, "a statement", "Sid", "Effect", "Principal", "Action", "Resource", "Condition"))
                .toList();
    }

    static boolean isDeny(Map<String, Object> statement) {
        if (!List.of("Allow", "Deny").contains(required(statement, "Effect"))) {
            throw refusal("Effect must be Allow or Deny");
        }
        return statement.get("Effect").equals("Deny");
    }

    /**
     * Returns what is left of a valid policy after its bucket was closed or renamed: the statements that deny, with
     * the present name. If nothing differs, the text stays as the client sent it.
     */
    static String denialsOf(String text, String bucket) {
        List<Map<String, Object>> all = statements(text);
        List<Document> denials = all.stream().filter(BucketPolicy::isDeny).map(one -> renamed(one, bucket)).toList();
        return denials.stream().map(Document::members).toList().equals(all) ? text
                : Format.toJson(document(text).with("Statement", denials));
    }

    private static Document renamed(Map<String, Object> statement, String bucket) {
        List<String> sent = texts(statement.get("Resource"));
        List<String> present = sent.stream()
                .map(arn -> arn.replaceFirst("(?<=^arn:aws:s3:::)[^/*]+", Matcher.quoteReplacement(bucket))).toList();
        return present.equals(sent) ? Document.of(statement) : Document.of(statement).with("Resource", present);
    }

    /** Returns a Resource with its bucket in group 1, and any key in group 2. */
    private Matcher arn(String resource) {
        return Optional.of(RESOURCE.matcher(resource))
                .filter(arn -> arn.matches() && List.of(bucket, "*").contains(arn.group(1))).orElseThrow(() ->
                        refusal("the Resource '" + resource + "' is not arn:aws:s3:::" + bucket + " or a key in it"));
    }

    private void addStatement(List<Grant> grants, Map<String, Object> statement, List<Matcher> resources) {
        Set<BucketAction> actions = texts(required(statement, "Action")).stream()
                .flatMap(name -> actions(name).stream()).collect(Collectors.toSet());
        Map<String, Object> operators = !statement.containsKey("Condition") ? Map.of()
                : members(statement.get("Condition"), "Condition", PolicyCondition.OPERATORS);
        Map<String, Object> onPrefix = Maps.filterKeys(operators, PolicyCondition::isOnPrefix);
        List<Keys> listed = onPrefix.isEmpty() ? List.of(Keys.ALL) : prefixes(Document.of(onPrefix), actions);
        Optional<Document> onClient = Optional.of(Maps.filterKeys(operators, name -> !onPrefix.containsKey(name)))
                .filter(others -> !others.isEmpty()).map(Document::of);
        onClient.ifPresent(PolicyCondition::read);
        Optional<String> condition = onClient.map(Format::toJson);
        List<String> subjects = subjects(required(statement, "Principal"));
        int before = grants.size();
        for (Matcher arn : resources) {
            if (arn.group(2) == null) {
                add(grants, subjects, only(actions, action -> !action.isOnObjects()), listed, condition);
            }
            if (arn.group(2) != null || arn.group(1).equals("*")) {
                add(grants, subjects, only(actions, BucketAction::isOnObjects),
                        List.of(arn.group(2) == null ? Keys.ALL : keys(arn.group(2))), condition);
            }
        }
        if (grants.size() == before) {
            throw refusal("no Action of a statement applies to its Resource; objects are arn:aws:s3:::" + bucket
                    + "/*, and the bucket is arn:aws:s3:::" + bucket);
        }
    }

    private static void add(List<Grant> grants, List<String> subjects, Set<BucketAction> actions, List<Keys> all,
            Optional<String> condition) {
        for (Keys keys : actions.isEmpty() ? List.<Keys>of() : all) {
            subjects.forEach(one -> grants.add(new Grant(one, actions, keys.key(), keys.isPrefix(), condition)));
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
        Map<String, Object> operators = members(condition, "the prefix of an Allow", "StringEquals", "StringLike");
        if (operators.size() > 1 || !actions.stream().allMatch(BucketAction::isListing)) {
            throw refusal("a String condition of an Allow has one operator, on s3:prefix, and limits only listings");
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
}
