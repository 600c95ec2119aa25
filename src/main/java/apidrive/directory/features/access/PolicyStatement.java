package apidrive.directory.features.access;

import static apidrive.directory.features.access.PolicyJson.required;
import static apidrive.directory.features.access.PolicyJson.texts;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

import apidrive.common.text.LowerCase;

/** The requests that a statement of a policy is about. As in AWS IAM, the case of an action does not matter. */
record PolicyStatement(List<Wildcard> actions, List<Wildcard> resources, List<PolicyCondition> conditions) {

    /** Reads Action, Resource and Condition. {@code toPattern} converts each Resource. Throws MALFORMED_POLICY. */
    static PolicyStatement read(Map<String, Object> members, UnaryOperator<String> toPattern) {
        return new PolicyStatement(
                texts(required(members, "Action")).stream().map(LowerCase::of).map(Wildcard::new).toList(),
                texts(required(members, "Resource")).stream().map(toPattern).map(Wildcard::new).toList(),
                members.containsKey("Condition") ? PolicyCondition.read(members.get("Condition")) : List.of());
    }

    boolean applies(String action, String resource, PolicyCondition.Request request) {
        return PolicyCondition.allHold(conditions, request) && hasAction(action) && hasResource(resource);
    }

    boolean hasAction(String action) {
        return actions.stream().anyMatch(pattern -> pattern.matches(LowerCase.of(action)));
    }

    boolean hasResource(String resource) {
        return resources.stream().anyMatch(pattern -> pattern.matches(resource));
    }

    /** Throws MALFORMED_POLICY if an Action matches none of these. A Deny with it would silently deny too little. */
    void requireKnownActions(Collection<String> known) {
        for (Wildcard action : actions) {
            if (known.stream().map(LowerCase::of).noneMatch(action::matches)) {
                throw PolicyJson.refusal(
                        "the Action '" + action.pattern() + "' is misspelt, or this drive does not have it");
            }
        }
    }
}
