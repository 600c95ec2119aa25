package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.MALFORMED_POLICY;
import static apidrive.directory.base.right.BucketAction.GET_BUCKET_LOCATION;
import static apidrive.directory.base.right.BucketAction.GET_OBJECT;
import static apidrive.directory.base.right.BucketAction.GET_OBJECT_VERSION;
import static apidrive.directory.base.right.BucketAction.LIST_BUCKET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
                new Grant("everybody", Set.of(GET_BUCKET_LOCATION), "", true),
                new Grant("everybody", Set.of(LIST_BUCKET), "pub", true),
                new Grant("everybody", Set.of(GET_OBJECT), "pub", true));
    }

    @Test
    void gives_each_action_only_its_kind_of_resource() {
        assertThat(read("{'Statement':{'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::bob:root'},"
                + "'Action':['S3:GET*','s3:ListBucket'],'Resource':'arn:aws:s3:::b/one'}}"))
                .containsExactly(new Grant("account bob", Set.of(GET_OBJECT, GET_OBJECT_VERSION), "one", false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'Allow'        | 'Deny'                                                   | denials
            'Allow'        | 'Deny','Effect':'Allow'                                  | twice
            'Allow'        | 'Allow','Conditon':{}                                    | Conditon
            'Allow'        | 'Allow','Condition':null                                 | Condition
            'Allow'        | 'Allow','Condition':{'IpAddress':{'aws:SourceIp':'::1'}} | IpAddress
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

    private static List<Grant> read(String policy) {
        return new BucketPolicy("b", name -> Optional.of("account " + name).filter(_ -> name.equals("bob")))
                .read(policy.replace('\'', '"'));
    }
}
