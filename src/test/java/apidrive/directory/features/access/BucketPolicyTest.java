package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static apidrive.directory.base.right.BucketAction.GET_BUCKET_LOCATION;
import static apidrive.directory.base.right.BucketAction.GET_OBJECT;
import static apidrive.directory.base.right.BucketAction.GET_OBJECT_VERSION;
import static apidrive.directory.base.right.BucketAction.LIST_BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the strict reader of bucket policies accepts. In the texts, an apostrophe stands for a quotation mark. */
class BucketPolicyTest {
    private static final String VALID = "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Principal':'*',"
            + "'Action':'s3:GetObject','Resource':'arn:aws:s3:::b/*'}]}";
    private static final Optional<String> NONE = Optional.empty();

    @Test
    void reads_what_mc_writes_for_a_prefix() {
        assertThat(read("""
                {'Version':'2012-10-17','Statement':[
                 {'Action':['s3:GetBucketLocation'],'Effect':'Allow','Principal':{'AWS':['*']},
                  'Resource':['arn:aws:s3:::b'],'Sid':''},
                 {'Action':['s3:ListBucket'],'Condition':{'StringEquals':{'s3:prefix':['pub']}},'Effect':'Allow',
                  'Principal':{'AWS':['*']},'Resource':['arn:aws:s3:::b'],'Sid':''},
                 {'Action':['s3:GetObject'],'Effect':'Allow','Principal':{'AWS':['*']},
                  'Resource':['arn:aws:s3:::b/pub*'],'Sid':''}]}""")).containsExactly(
                new Grant("everybody", Set.of(GET_BUCKET_LOCATION), "", true, NONE),
                new Grant("everybody", Set.of(LIST_BUCKET), "pub", true, NONE),
                new Grant("everybody", Set.of(GET_OBJECT), "pub", true, NONE));
    }

    @Test
    void gives_each_action_only_its_kind_of_resource() {
        assertThat(read("{'Statement':{'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::bob:root'},"
                + "'Action':['S3:GET*','s3:ListBucket'],'Resource':'arn:aws:s3:::b/one'}}"))
                .containsExactly(
                        new Grant("account bob", Set.of(GET_OBJECT, GET_OBJECT_VERSION), "one", false, NONE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Allow'        | 'deny'                                                   | Allow or Deny
            'Allow'        | 'Deny','Effect':'Allow'                                  | twice
            'Allow'        | 'Allow','Conditon':{}                                    | Conditon
            'Allow'        | 'Allow','Condition':null                                 | Condition
            'Allow'        | 'Allow','Condition':{'IpAddress':{'aws:SourceIp':'any'}} | not an address
            'Allow'        | 'Allow','Condition':{'StringNotLike':{'s3:prefix':'a'}}  | is misspelt or not
            'Allow'        | 'Allow','Condition':{'StringLike':{'s3:prefix':'a'}}     | limits only
            'Effect'       | 'effect'                                                 | effect
            'Principal'    | 'NotPrincipal'                                           | NotPrincipal
            'Principal':'*'| 'Principal':{'AWS':'eve'}                                | eve
            'Principal':'*'| 'Principal':{'AWS':[]}                                   | empty
            'Principal':'*'| 'Principal':{'AWS':null}                                 | strings
            'Principal':'*'| 'Sid':''                                                 | Principal is missing
            GetObject      | PutBucketPolicy                                          | PutBucketPolicy
            GetObject      | ListBucket                                               | no Action
            b/*            | other/*                                                  | other
            b/*            | b/*.jpg                                                  | wildcards
            b/*            | b/${aws:username}/*                                      | variables
            2012           | 2013                                                     | Version
            }]}            | }]                                                       | not JSON
            """)
    void refuses_what_it_cannot_enforce_and_says_why(String valid, String invalid, String reason) {
        assertThatThrownBy(() -> read(VALID.replace(valid, invalid))).matches(MALFORMED_POLICY::matches)
                .hasMessageContaining(reason);
    }

    @Test
    void refuses_too_many_grants() {
        String resources = IntStream.range(0, 201).mapToObj(number -> "'arn:aws:s3:::b/" + number + "'")
                .collect(Collectors.joining(",", "[", "]"));

        assertThatThrownBy(() -> read(VALID.replace("'arn:aws:s3:::b/*'", resources))).hasMessageContaining("200");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Bool':{'aws:SecureTransport':'false'}                              | 192.0.2.1   |        | false
            'Bool':{'aws:securetransport':[true]}                               | 192.0.2.1   |        | true
            'IpAddress':{'aws:SourceIp':['10.0.0.0/8','192.0.2.0/31']}          | 192.0.2.1   |        | true
            'NotIpAddress':{'aws:SourceIp':['10.0.0.0/8','192.0.2.0/31']}       | 192.0.2.1   |        | false
            'NotIpAddress':{'aws:SourceIp':'0.0.0.0/0'}                         | 2001:db8::1 |        | true
            'IpAddress':{'aws:SourceIp':'2001:db8::2'}                          | 2001:db8::1 |        | false
            'Bool':{'aws:SecureTransport':true},'IpAddress':{'aws:SourceIp':'::'} | ::1       |        | false
            'StringEquals':{'s3:prefix':'a*'}                                   | ::1         | ab     | false
            'StringNotEquals':{'s3:prefix':['a','b']}                           | ::1         | b      | false
            'StringLike':{'s3:prefix':'*'}                                      | ::1         |        | false
            'StringNotLike':{'s3:prefix':'*'}                                   | ::1         |        | true
            'StringLike':{'s3:prefix':'a*b?c*'}                                 | ::1         | abb😀c | true
            'StringLike':{'s3:prefix':'a*b?'}                                   | ::1         | abxx   | false
            """)
    void a_denial_applies_if_all_its_conditions_hold(String condition, String address, String prefix, boolean holds) {
        Denial denial = Denial.ofPolicy(VALID.replace("'Allow'", "'Deny','Condition':{" + condition + "}")
                .replace('\'', '"')).getFirst();

        Throwable refusal = catchThrowable(() -> denial.requireAllowed("s3:GetObject", "a",
                new PolicyCondition.Request(true, InetAddress.ofLiteral(address), Optional.ofNullable(prefix))));

        assertThat(refusal != null).isEqualTo(holds);
    }

    private static List<Grant> read(String policy) {
        return new BucketPolicy("b", name -> Optional.of("account " + name).filter(_ -> name.equals("bob")))
                .read(policy.replace('\'', '"'));
    }
}
