package apidrive.testing;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.Document;

/**
 * Debian's OpenLDAP server on 127.0.0.1 and 127.0.0.2, with a certificate for the first of them. It accepts a bind
 * with a DN and an empty password, as Active Directory does. Tests that use it are skipped if it is not installed.
 */
public final class Slapd implements AutoCloseable {
    public static final String ROOT = "dc=example,dc=org";
    public static final String READER = "cn=reader," + ROOT;
    /** A bind DN that gets at most two entries for a search. */
    public static final String LIMITED_READER = "cn=limited," + ROOT;
    /** Bind DNs that get any number of entries: in pages of at most 7, and only without pages. */
    public static final String SMALL_PAGES_READER = "cn=small," + ROOT;
    public static final String NO_PAGES_READER = "cn=unpaged," + ROOT;
    public static final String READER_PASSWORD = "secret of the reader";
    public static final String PASSWORD = "secret in the directory";

    private static final Path SLAPD = Path.of("/usr/sbin/slapd");
    private static final String CONFIGURATION = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/inetorgperson.schema
            include /etc/ldap/schema/nis.schema
            include /etc/ldap/schema/java.schema
            attributetype (1.2.840.113556.1.4.2 NAME 'objectGUID' EQUALITY octetStringMatch SYNTAX %1$s.40)
            attributetype (1.2.840.113556.1.4.8 NAME 'userAccountControl' SYNTAX %1$s.27)
            attributetype (1.2.840.113556.1.4.159 NAME 'accountExpires' SYNTAX %1$s.27)
            attributetype (1.2.840.113556.1.4.221 NAME 'sAMAccountName' SUP name)
            attributetype (1.2.840.113556.1.2.102 NAME 'memberOf' SUP distinguishedName)
            modulepath /usr/lib/ldap
            moduleload back_mdb
            allow bind_anon_dn
            TLSCertificateFile certificate.pem
            TLSCertificateKeyFile key.pem
            database mdb
            directory .
            dbnosync
            suffix %2$s
            rootdn cn=root,%2$s
            rootpw root
            limits dn.exact=%3$s size=2
            limits dn.exact=%4$s size.pr=7 size.prtotal=unlimited
            limits dn.exact=%5$s size.soft=unlimited size.hard=unlimited size.prtotal=disabled
            limits users size=100 size.prtotal=unlimited
            access to attrs=userPassword by anonymous auth
            access to * by users read
            """.formatted("1.3.6.1.4.1.1466.115.121.1", ROOT, LIMITED_READER, SMALL_PAGES_READER, NO_PAGES_READER);

    private final Path folder;
    private final int port = Ports.next();
    private final int tlsPort = Ports.next();
    private Process process;

    /** Starts a server that has only the readers. {@code folder} must be empty. */
    public Slapd(Path folder) {
        assumeTrue(Files.isExecutable(SLAPD), "OpenLDAP is missing: install slapd and ldap-utils");
        this.folder = folder;
        run(CONFIGURATION, "tee slapd.conf");
        run("", "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key.pem "
                + "-out certificate.pem -subj /CN=test -addext subjectAltName=IP:127.0.0.1");
        start();
        add(ROOT, "objectClass: domain");
        for (String reader : List.of(READER, LIMITED_READER, SMALL_PAGES_READER, NO_PAGES_READER)) {
            add(reader, "objectClass: person", "sn: reader", "userPassword: " + READER_PASSWORD);
        }
    }

    /** Starts the server again after {@link #close}, with its entries and ports. */
    public void start() {
        String urls = "%s ldap://127.0.0.2:%d %s ldaps://127.0.0.2:%d".formatted(url(), port, tlsUrl(), tlsPort);
        try {
            process = new ProcessBuilder(SLAPD.toString(), "-d", "0", "-f", "slapd.conf", "-h", urls)
                    .directory(folder.toFile()).redirectErrorStream(true)
                    .redirectOutput(folder.resolve("slapd.log").toFile()).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await().pollInterval(Duration.ofMillis(20)).failFast("slapd has ended", () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> new Socket("127.0.0.2", tlsPort).close());
    }

    /** Sends STOP, after which the server hangs, or CONT. */
    public void signal(String name) {
        run("", "kill -" + name + " " + process.pid());
    }

    public String url() {
        return "ldap://127.0.0.1:" + port;
    }

    public String tlsUrl() {
        return "ldaps://127.0.0.1:" + tlsPort;
    }

    /** Returns the server's self-signed certificate in PEM. */
    public String certificate() {
        return run("", "cat certificate.pem");
    }

    /** Creates a subtree, so that tests can share the server; returns its DN. */
    public String unit(String name) {
        return add("ou=" + name + "," + ROOT, "objectClass: organizationalUnit");
    }

    /** Returns settings for the admin API. {@code changes} are pairs of a name and a value; null removes a member. */
    public Document settings(String base, Object... changes) {
        Map<String, Object> members = new LinkedHashMap<>(Map.of("Dialect", "openldap",
                "Url", url(), "BindDn", READER, "BindPassword", READER_PASSWORD, "Base", base));
        for (int index = 0; index < changes.length; index += 2) {
            members.put((String) changes[index], changes[index + 1]);
        }
        Document settings = new Document();
        members.forEach(settings::with);
        return settings;
    }

    /** Adds a person with {@link #PASSWORD} and further lines of LDIF; returns the DN. */
    public String person(String base, String uid, String... more) {
        change(personLdif(base, uid, more));
        return "uid=" + uid + "," + base;
    }

    public static String personLdif(String base, String uid, String... more) {
        return ldif("uid=" + uid + "," + base, Stream.concat(Stream.of("objectClass: inetOrgPerson",
                "objectClass: extensibleObject", "cn: " + uid, "sn: " + uid, "userPassword: " + PASSWORD),
                Stream.of(more)));
    }

    /** Adds a groupOfNames; returns the DN. The reader is a member too, because such a group cannot be empty. */
    public String group(String base, String name, String... members) {
        return add("cn=" + name + "," + base, Stream.concat(Stream.of("objectClass: groupOfNames"),
                Stream.concat(Stream.of(READER), Stream.of(members)).map(member -> "member: " + member))
                .toArray(String[]::new));
    }

    /** Adds an entry; returns the DN. */
    public String add(String dn, String... lines) {
        change(ldif(dn, Stream.of(lines)));
        return dn;
    }

    /** Changes one attribute. The operation is add, replace or delete. */
    public void modify(String dn, String operation, String attribute, String value) {
        change(ldif(dn, Stream.of("changetype: modify", operation + ": " + attribute, attribute + ": " + value)));
    }

    public void rename(String dn, String rdn) {
        change(ldif(dn, Stream.of("changetype: modrdn", "newrdn: " + rdn, "deleteoldrdn: 1")));
    }

    public void delete(String dn) {
        change(ldif(dn, Stream.of("changetype: delete")));
    }

    public String entryUuid(String dn) {
        return run("", "ldapsearch -LLL -x -H " + url() + " -D cn=root," + ROOT + " -w root -s base -b " + dn
                + " entryUUID").split("entryUUID: ")[1].strip();
    }

    /** Applies LDIF (RFC 2849). A record without a changetype is added. */
    public void change(String ldif) {
        run(ldif, "ldapmodify -a -M -x -H " + url() + " -D cn=root," + ROOT + " -w root");
    }

    private static String ldif(String dn, Stream<String> lines) {
        return lines.collect(Collectors.joining("\n", "dn: " + dn + "\n", "\n\n"));
    }

    private String run(String input, String command) {
        try {
            Path file = Files.writeString(folder.resolve("input"), input);
            Process program = new ProcessBuilder(command.split(" ")).directory(folder.toFile())
                    .redirectInput(file.toFile()).redirectErrorStream(true).start();
            String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (program.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(command + " failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
