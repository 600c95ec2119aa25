package apidrive.api.s3.sts;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static jakarta.servlet.http.HttpServletResponse.SC_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.api.s3.convert.ErrorAnswers;
import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Xml;
import apidrive.api.s3.request.IamActions;
import apidrive.api.s3.request.RequestHead;
import apidrive.api.s3.request.S3Request;
import apidrive.common.xml.XmlElement;
import apidrive.directory.features.access.SessionPolicy;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.http.Answer;
import apidrive.http.form.Form;
import com.google.common.collect.ImmutableSet;

/**
 * Answers one request for AssumeRole or GetCallerIdentity of the STS API Reference. The drive has no roles, so
 * RoleArn has no effect, as at MinIO.
 *
 * @param signer the key that has signed the request
 * @param space  the space of that key, which takes the place of an AWS account
 */
public record SecurityTokenService(TemporaryKeys keys, AccessKeys.Key signer, String space) {
    /** The largest body: a policy of the greatest length, percent-encoded, and the other parameters. */
    public static final int MAX_BYTES = 16 * 1024;
    private static final int MAX_POLICY_BYTES = 2_048;  // as at AWS; the session token must fit into a header
    private static final int MIN_SECONDS = 900;  // these three as at AWS
    private static final int DEFAULT_SECONDS = 3_600;
    private static final int MAX_SECONDS = 43_200;
    private static final Set<String> ACTIONS = ImmutableSet.<String>builder().addAll(IamActions.all(true))
            .addAll(IamActions.all(false)).add("s3:ListAllMyBuckets").build();

    /** Runs the action that the query or the URL-encoded body names. */
    public Answer answer(RequestHead head, byte[] body) {
        Map<String, String> parameters = new HashMap<>(head.parameters());
        Form.pairs(new String(body, UTF_8)).forEach(pair -> parameters.put(pair.getKey(), pair.getValue()));
        String action = parameters.getOrDefault("Action", "");
        XmlElement result = switch (action) {
            case "AssumeRole" -> assumeRole(head, parameters);
            case "GetCallerIdentity" -> XmlElement.of("GetCallerIdentityResult").add("Arn", arn())
                    .add("UserId", signer.id()).add("Account", space);
            default -> throw S3Error.INVALID_ACTION.because("The actions are AssumeRole and GetCallerIdentity.");
        };
        XmlElement response = XmlElement.of(action + "Response").withAttribute("xmlns", S3Xml.STS_NAMESPACE)
                .add(result).add(XmlElement.of("ResponseMetadata").add("RequestId", ErrorAnswers.newRequestId()));
        return Answer.of(SC_OK).with("Cache-Control", "no-store").body(XmlElement.MEDIA_TYPE, response.toDocument());
    }

    private XmlElement assumeRole(RequestHead head, Map<String, String> parameters) {
        if (head.sessionToken().isPresent()) {
            throw FORBIDDEN.because("a temporary key cannot create another one");
        }
        int seconds = Optional.ofNullable(parameters.get("DurationSeconds"))
                .map(text -> S3Request.number("DurationSeconds", text)).orElse(DEFAULT_SECONDS);
        if (seconds < MIN_SECONDS || seconds > MAX_SECONDS) {
            throw MALFORMED.because("DurationSeconds must be from " + MIN_SECONDS + " to " + MAX_SECONDS);
        }
        TemporaryKeys.Issued issued =
                keys.issue(signer, keys.clock().instant().plusSeconds(seconds), policy(parameters));
        return XmlElement.of("AssumeRoleResult")
                .add(XmlElement.of("Credentials").add("AccessKeyId", issued.key().id())
                        .add("SecretAccessKey", issued.key().secret()).add("SessionToken", issued.token())
                        .add("Expiration", issued.key().endsAt().orElseThrow().toString()))
                .add(XmlElement.of("AssumedRoleUser").add("Arn", arn()).add("AssumedRoleId", issued.key().id()));
    }

    private static Optional<String> policy(Map<String, String> parameters) {
        if (parameters.keySet().stream().anyMatch(name -> name.startsWith("PolicyArns."))) {
            throw MALFORMED.because("the drive has no managed policies; send Policy instead of PolicyArns");
        }
        Optional<String> policy = Optional.ofNullable(parameters.get("Policy"));
        if (policy.orElse("").getBytes(UTF_8).length > MAX_POLICY_BYTES) {
            throw MALFORMED_POLICY.because("a session policy has at most " + MAX_POLICY_BYTES + " bytes");
        }
        policy.map(SessionPolicy::read).ifPresent(read -> read.requireKnownDenials(ACTIONS));
        return policy;
    }

    private String arn() {
        return "arn:aws:iam::" + space + ":root";
    }
}
