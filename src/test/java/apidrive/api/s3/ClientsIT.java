package apidrive.api.s3;

import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

import apidrive.DocumentedCommands;
import apidrive.app.TestNode;
import apidrive.testing.OddNames;
import apidrive.testing.TestAccounts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Debian's S3 clients against a node, and rclone also over WebDAV. {@code ops/test/clients} runs the others. */
class ClientsIT {
    private static final int LARGE_BYTES = 8_400_000;  // awscli uploads in parts from 8 MiB

    private static TestNode node;
    private static TestS3 s3;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        s3 = TestS3.on(node, "ada");
    }

    @AfterAll
    static void stop() {
        s3.close();
        node.close();
    }

    @BeforeEach
    void createFiles() throws IOException {
        Path files = folder.resolve("files");
        Files.writeString(Files.createDirectories(files.resolve("a b")).resolve("c+d 100%;e=f&g?#.txt"), "special");
        Files.writeString(files.resolve("note.txt"), "a note");
        Files.createFile(files.resolve("empty"));
        byte[] large = new byte[LARGE_BYTES];
        new Random(1).nextBytes(large);
        Files.write(files.resolve("large"), large);
    }

    @Test
    void awscli_syncs_a_folder_in_both_directions() throws Exception {
        run("/usr/bin/aws", """
                aws() { command aws --endpoint-url $node/s3 "$@"; }
                aws s3 mb s3://awscli
                aws s3 sync files s3://awscli
                aws s3 sync s3://awscli back
                diff -r files back""");

        assertThat(s3.person().get(FILES + "ada/awscli/large").bytes())
                .isEqualTo(Files.readAllBytes(folder.resolve("files/large")));
    }

    @Test
    void boto3_uses_versions_tags_and_presigned_urls() throws Exception {
        String out = run("/usr/lib/python3/dist-packages/boto3", """
                python3 - $node/s3 <<'PY'
                import boto3, sys, urllib.request
                s3 = boto3.resource('s3', endpoint_url=sys.argv[1])
                bucket = s3.create_bucket(Bucket='boto')
                bucket.Versioning().enable()
                note = bucket.Object('a b+c')
                first = note.put(Body=b'first')['VersionId']
                note.put(Body=b'second', Metadata={'colour': 'red'}, Tagging='kind=note')
                print(note.get(VersionId=first, Range='bytes=1-2')['Body'].read(), note.metadata)
                where = {'Bucket': 'boto', 'Key': note.key}
                print(s3.meta.client.get_object_tagging(**where)['TagSet'])
                print(urllib.request.urlopen(s3.meta.client.generate_presigned_url('get_object', where)).read())
                note.delete()
                print(len(bucket.object_versions.delete()[0]['Deleted']))
                bucket.delete()
                PY""");

        assertThat(out.lines())
                .containsExactly("b'ir' {'colour': 'red'}", "[{'Key': 'kind', 'Value': 'note'}]", "b'second'", "3");
    }

    @Test
    void boto3_uses_a_temporary_key_in_headers_urls_and_forms() throws Exception {
        String out = run("/usr/lib/python3/dist-packages/boto3", """
                python3 - $node <<'PY'
                import boto3, botocore.config, subprocess, sys, urllib.request
                sts = boto3.client('sts', endpoint_url=sys.argv[1] + '/s3')
                print(sts.get_caller_identity()['Account'])
                key = sts.assume_role(RoleArn='arn:aws:iam::0:role/any', RoleSessionName='job')['Credentials']
                session = boto3.Session(key['AccessKeyId'], key['SecretAccessKey'], key['SessionToken'])
                for version in 's3', 's3v4':
                    config = botocore.config.Config(signature_version=version)
                    s3 = session.client('s3', endpoint_url=sys.argv[1], config=config)
                    s3.create_bucket(Bucket='job-' + version)
                    form = s3.generate_presigned_post('job-' + version, 'note')
                    fields = ['-F%s=%s' % field for field in form['fields'].items()]
                    subprocess.run(['curl', '-fsS', *fields, '-Ffile=@files/note.txt', form['url']], check=True)
                    url = s3.generate_presigned_url('get_object', {'Bucket': 'job-' + version, 'Key': 'note'})
                    print(urllib.request.urlopen(url).read())
                PY""");

        assertThat(out.lines()).containsExactly("ada", "b'a note'", "b'a note'");
    }

    @Test
    void awscli_gets_a_temporary_key_as_documented() throws Exception {
        String out = run("/usr/bin/aws", String.join("\n", "aws() { command aws --endpoint-url $node \"$@\"; }",
                "echo sand > beach.jpg", "aws s3 mb s3://inbox", documented("reference/s3-temporary.md", "aws ")));

        assertThat(out).contains("s3://inbox/today/beach.jpg");
    }

    @Test
    void s3cmd_syncs_moves_and_removes_a_bucket() throws Exception {
        String out = run("/usr/bin/s3cmd", """
                s3cmd() { command s3cmd --no-ssl --host $s3_host --host-bucket $s3_host --config /dev/null "$@"; }
                s3cmd mb s3://s3cmd
                s3cmd sync --multipart-chunk-size-mb 5 files/ s3://s3cmd
                s3cmd mv s3://s3cmd/note.txt s3://s3cmd/moved.txt
                mv files/note.txt files/moved.txt
                s3cmd info s3://s3cmd/moved.txt
                s3cmd sync s3://s3cmd back/
                diff -r files back
                s3cmd del --recursive --force s3://s3cmd
                s3cmd rb s3://s3cmd""");

        assertThat(out).contains("text/plain", "Bucket 's3://s3cmd/' removed").doesNotContain("WARNING", "ERROR");
    }

    @Test
    void rclone_checks_through_each_protocol_what_the_other_wrote() throws Exception {
        String password = s3.person().ok("POST", "/api/drive/account/credentials", "Kind", "app-password",
                "Name", "rclone").text("Secret").orElseThrow();

        String out = run("/usr/bin/rclone", """
                export RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=1
                rclone config create s3 s3 provider=Other env_auth=true endpoint=$node/s3 upload_cutoff=5M
                rclone config create dav webdav url=$node/dav/ada/ user=ada pass=%s --obscure
                rclone copy files s3:rclone
                rclone check files dav:rclone --download
                mv 'files/a b' files/second
                rclone sync files dav:rclone
                rclone copy files/second dav:rclone/copied
                cp -r files/second files/copied
                rclone check files s3:rclone
                mv files/second files/third
                rclone sync files s3:rclone --track-renames
                rclone check files dav:rclone --download""".formatted(password));

        assertThat(out).contains("5 matching files").doesNotContain("could not be checked", "ERROR");
    }

    @Test
    void rclone_keeps_names_and_dates_and_finds_a_change_of_equal_size() throws Exception {
        for (String name : OddNames.ALL) {
            Files.writeString(Files.createDirectories(folder.resolve("odd/" + name)).resolve(name), name);
        }

        run("/usr/bin/rclone", """
                export RCLONE_RETRIES=1 RCLONE_LOW_LEVEL_RETRIES=1
                rclone config create s3 s3 provider=Other env_auth=true endpoint=$node/s3 upload_cutoff=5M
                rclone config create dav webdav url=$node/dav/ada/ vendor=owncloud user=ada pass=%s --obscure
                dates() { find $1 -type f -printf '%%P %%T@\\n' | sort; }
                export RCLONE_NO_UNICODE_NORMALIZATION=true
                find files odd -type f -exec touch -d @1293840000 {} +
                for remote in s3 dav; do
                  rclone copy odd $remote:odd-$remote
                  rclone copy $remote:odd-$remote from-$remote
                  diff -r odd from-$remote
                  diff <(dates odd) <(dates from-$remote)
                done
                rclone copy files s3:dates
                rclone copy dav:dates second
                diff <(dates files) <(dates second)
                rclone bisync second dav:dates --resync
                printf 'A NOTE' > files/note.txt
                touch -d @1300000000 files/note.txt
                rclone copy files dav:dates
                rclone bisync second dav:dates
                diff -r files second
                rclone copy s3:dates third
                diff <(dates files) <(dates third)""".formatted(TestAccounts.appPassword(s3.person())));

        assertThat(folder.resolve("second/note.txt")).hasContent("A NOTE");
    }

    @Test
    void restic_backs_up_restores_and_prunes_as_documented() throws Exception {
        String out = run("/usr/bin/restic", """
                export RESTIC_PASSWORD=secret HOME=$PWD/files
                %s
                diff -r ~ restored$HOME
                rm ~/large
                restic backup ~
                restic forget --keep-last 1 --prune
                restic check --read-data""".formatted(documented("use/s3.md", "restic ")));

        assertThat(out).doesNotContain("retrying");
        assertThat(s3.client().listObjectsV2(request -> request.bucket("backup")).contents()).isNotEmpty()
                .allMatch(object -> object.size() < 10_000);
    }

    @Test
    void awscli_publishes_locks_and_expires_as_documented() throws Exception {
        TestAccounts.invite(TestAccounts.administrator(node), "jonas");

        String out = run("/usr/bin/aws", String.join("\n", "shopt -s expand_aliases", DocumentedCommands.STRICT_CURL,
                "echo sand | tee beach.jpg backup.tar", documented("use/s3.md", "aws "), "rm beach.jpg",
                documented("use/s3-public.md", "aws "), documented("use/s3-object-lock.md", "aws "),
                "aws s3 mb s3://logs", documented("use/s3-lifecycle.md", "aws "),
                "aws s3 mb s3://reports", documented("use/s3-deny.md", "aws ")));

        assertThat(folder.resolve("beach.jpg")).hasContent("sand");
        assertThat(out).contains("COMPLIANCE", "RetainUntilDate", "old-logs");
    }

    @Test
    void rclone_copies_a_folder_as_documented() throws Exception {
        String out = run("/usr/bin/rclone", "mv files Documents\n" + documented("use/s3.md", "rclone "));

        assertThat(out).contains("6 note.txt");
    }

    /** Returns the blocks of a page that use {@code program}, with the addresses of this test's node. */
    private static String documented(String page, String program) throws IOException {
        return String.join("", DocumentedCommands.blocks(page).stream().filter(one -> one.contains(program)).toList())
                .replace("https://drive.example.org", node.uri("").toString());
    }

    /** Runs commands without the user's settings, and returns their output and errors. */
    private String run(String program, String commands) throws Exception {
        assumeTrue(Files.exists(Path.of(program)), program + " is not installed");
        return DocumentedCommands.run(folder, """
                exec 2>&1
                unset "${!AWS_@}" "${!RESTIC_@}" "${!RCLONE_@}"
                export PATH=/usr/bin:/bin HOME=$PWD XDG_CONFIG_HOME=$PWD XDG_CACHE_HOME=$PWD
                export AWS_EC2_METADATA_DISABLED=true AWS_MAX_ATTEMPTS=1 AWS_DEFAULT_REGION=us-east-1
                export AWS_ACCESS_KEY_ID=%s AWS_SECRET_ACCESS_KEY=%s
                node=%s s3_host=127.0.0.1:%d"""
                .formatted(s3.key().accessKeyId(), s3.key().secretAccessKey(), node.uri(""),
                        node.uri("").getPort()), commands);
    }
}
