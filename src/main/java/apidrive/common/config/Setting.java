package apidrive.common.config;

/**
 * Every setting, by {@link SettingGroup}, from which {@code docs/reference/settings.html} is generated. A setting
 * exists only if two operators need different values. One that is taken out of a release becomes a
 * {@link RemovedSetting}.
 */
public enum Setting implements SettingName {
    DATA("~/.apidrive", "The node's own folder, with its keys, the embedded PostgreSQL and its passwords"),
    SLOTS("20GiB", "Capacity of this node: a size such as 500GiB or 4TiB, or a number of slots of 64 KiB, "
            + "up to 10^12"),
    HOST("127.0.0.1", "Address that `serve` listens on; 0.0.0.0 for all addresses of the machine"),
    PORT("8080", "Port that `serve` listens on, 1 to 65535; 0 for any free one"),
    URL("", "URL at which others reach this node, http or https; empty: http://localhost:PORT, or https with "
            + "TLS_CERTIFICATE_FILE"),
    TLS_CERTIFICATE_FILE("", "PEM file with a certificate and its chain, reloaded when it changes; `serve` then uses "
            + "HTTPS on all its HTTP ports, and Cloudstrype's array client gets it on MEMBER_TLS_PORT; empty: HTTP"),
    TLS_KEY_FILE("", "PEM file with the unencrypted private key of TLS_CERTIFICATE_FILE"),
    TRUSTED_PROXIES("", "Addresses or CIDR ranges of proxies, comma-separated; only their X-Forwarded-For is trusted"),
    JDBC_URL("", "jdbc:postgresql://… of an external database; empty: JNDI jdbc/apidrive, else an embedded "
            + "PostgreSQL"),
    JOIN("", "Nodes to join, comma-separated: a token from `apidrive join-token`, or URLs if this node has the key "
            + "files; empty, or its own URL first: a new node starts a drive"),

    CONFIG("", "Properties file with settings; empty: DATA/apidrive.properties, if it exists"),
    MASTER_KEY_FILE("", "File with the key that encrypts stored secrets and signs JWTs, the same on all full nodes; "
            + "a new drive creates it; empty: DATA/master.key"),
    NETWORK_KEY_FILE("", "File with the key that all nodes of a closed network share; a new drive creates it; empty: "
            + "DATA/network.key"),
    ACCESS_LOG("", "File in which `serve` logs each request, without names, ids and query strings; if the name "
            + "contains yyyy_mm_dd, it is rotated daily and kept for 31 days; empty: none"),

    JDBC_USER("apidrive", "Role that the node runs as"),
    JDBC_PASSWORD_FILE("", "File with the password of JDBC_USER"),
    JDBC_OWNER("", "Role that owns the tables and migrates them; empty: the role that the node runs as"),
    JDBC_OWNER_PASSWORD_FILE("", "File with the password of JDBC_OWNER"),
    POOL("12", "Connections to the node's database, 4 to 200; a quarter of them, but 2 to 16, store chunks"),
    DIRECTORY_JDBC_URL("", "jdbc:postgresql://… of the directory's database, the same on all full nodes; list all "
            + "hosts of a cluster; empty: this node's own database"),
    DIRECTORY_JDBC_USER("apidrive", "Role that the node uses in the directory's database"),
    DIRECTORY_JDBC_PASSWORD_FILE("", "File with the password of DIRECTORY_JDBC_USER"),
    DIRECTORY_JDBC_OWNER("", "Role that owns the directory's tables and migrates them; empty: DIRECTORY_JDBC_USER"),
    DIRECTORY_JDBC_OWNER_PASSWORD_FILE("", "File with the password of DIRECTORY_JDBC_OWNER"),
    DIRECTORY_EMBEDDED("false", "true: the directory is in an embedded PostgreSQL in DATA, which the full nodes "
            + "replicate, although the node's own database is external"),
    DIRECTORY_PORT("", "Port on which an embedded directory listens, with TLS, once a second full node has joined; "
            + "empty: PORT + 10000, or any free port if that is taken"),
    DIRECTORY_POOL("8", "Connections to the directory, 2 to 200, plus one for heartbeats; a directory in the node's "
            + "own database uses POOL"),

    PUBLIC_ACCESS("", "What clients may do without signing in, in all protocols: write (add and read public "
            + "files), read, or none; shared links always work; empty: as chosen on the admin page, at first write"),
    REGISTRATION("", "Whether people can create their own accounts, without an invitation; empty: as chosen on the "
            + "admin page, at first false"),
    CORS_ORIGINS("", "Origins whose pages may write, such as https://app.example.org, comma-separated, "
            + "or * for all; any origin may read public files"),
    SMTP_URL("", "Mail server for invitations and other e-mails: smtps://USER@HOST:465, or "
            + "smtp://USER@HOST:587, which needs STARTTLS except on localhost; USER@ is optional; "
            + "empty: the one that is set on the admin page"),
    SMTP_PASSWORD_FILE("", "File with the password of the user in SMTP_URL"),
    SMTP_FROM("", "Sender address of outgoing e-mails"),

    COPIES("3", "Copies of a chunk in the network, if the client does not ask for another number, 1 to 8"),
    ACK("2", "Copies that must be on disk before a write is answered, 1 to 8 or all; fewer if the network has "
            + "fewer nodes"),
    ZONE("default", "Where this node is, such as a rack or a site: 1 to 64 letters, digits, . _ -; copies of a "
            + "chunk are spread over zones"),
    HEAL_DELAY("10m", "How long a node may be unreachable before others replace its copies, 1s to 7d"),
    REPAIR_RATE("1GiB", "Most bytes per second that repair may read and copy, 64KiB to 64GiB; it takes less while "
            + "the server has clients. Lower it if servers share a thin line"),
    BACKUP_FOLDERS("", "Folders of this machine, comma-separated, that administrators may choose for scheduled "
            + "backups; empty: only buckets"),
    RESTORE_WINDOW("2d", "How long the bytes of deleted files are kept, so that a backup up to this age can be "
            + "restored, 0s to 366d; shorter when less than 5 % of the slots are free"),

    PUBLIC_URL("", "The one URL at which people reach the drive, such as a load balancer's, the same on all full "
            + "nodes; links and e-mails begin with it; empty: URL"),
    NETWORK("default", "Name of the network: 1 to 64 letters, digits, . _ -; nodes of other networks "
            + "are refused"),
    JOIN_FILE("", "File with more URLs for JOIN, one per line, or an SOS configuration file; reloaded when it "
            + "changes"),
    REMOTE_JOIN_TOKENS("true", "Whether administrators get join tokens, and so the drive's keys, on the admin "
            + "page and by the API; false: only `apidrive join-token` on a full node makes them"),
    OPEN_NETWORK("false", "Whether any node may join without a key; each node then has its own files, folders and "
            + "accounts"),
    ALLOW_PRIVATE_PEERS("", "Whether other nodes may have loopback, link-local and private addresses; empty: only "
            + "in a closed network"),
    GROUP("default", "Group under which this node is listed: 1 to 64 letters, digits, . _ -"),
    PREFERRED("false", "Whether clients should ask this node before others"),
    PARTITIONS("1024", "Number of partitions of the id space, which are assigned to nodes: a power of two from 16 "
            + "to 1048576; the same on all nodes"),

    OBJECT_BYTES("1024GiB", "Maximum size of a file or object, 64KiB to 1 PiB"),
    UNCONFINED_CONVERTERS("false", "Whether ffmpeg and heif-convert make thumbnails even where bubblewrap cannot "
            + "confine them; a flaw in them then gives an uploaded file the drive's keys"),
    CACHE_BYTES("64MiB", "Heap for chunks that are read often, 0 to 1 TiB; bytes, or with KiB, MiB, GiB"),
    ANONYMOUS_SHARE("10", "Percent of the capacity for all clients that have not signed in, 1 to 100; one address "
            + "gets a quarter of it, or before the first account a quarter of the capacity; unlimited: no such "
            + "limits"),
    RATE_CHUNKS("1000000", "Chunks that one address (IPv6: one /64) may store in a day without an account, "
            + "0 for no limit"),
    LIFETIME("30d", "How long an individually stored chunk is kept after it was stored or last "
            + "retrieved, 1m to 3650d"),

    PROTOCOLS("", "Protocols of other systems on all ports except those in PORT_PROTOCOLS, "
            + "comma-separated: dav, sync, s3, sos (or sos-upload, sos-download, sos-blob), dtfc, hifadhi, "
            + "cloudstrype (or cloudstrype-auth, cloudstrype-files); or none; empty: dav, sync, s3 and those chosen "
            + "on the admin page"),
    PORT_PROTOCOLS("", "Ports dedicated to a protocol, such as 9991=sos-upload,9992=sos-download,3001=sos-blob; list "
            + "a port twice for two protocols; `serve` listens on them, Tomcat and Jetty need connectors for them"),
    S3_DOMAIN("", "Host name for S3 with virtual hosts, such as s3.example.org: this name and "
            + "all names below it serve only S3"),
    S3_ACCESS_KEY("", "Id of an S3 access key that needs no account page, for compose files and CI; its first use "
            + "creates the account s3, and makes a new drive private"),
    S3_SECRET_KEY("", "Secret of that key: 8 to 128 characters, and long and random if strangers can reach the node"),
    S3_BUCKETS("", "Buckets to create for that key, comma-separated"),

    OBJECT_STORE_URL("", "S3 server for the private files of 1 MiB or more, the same on all full nodes; empty: as "
            + "chosen on the admin page, or as last set"),
    OBJECT_STORE_BUCKET("", "Bucket there, for this drive alone; empty: OBJECT_STORE_URL is the bucket's address"),
    OBJECT_STORE_REGION("us-east-1", "Region of that bucket"),
    OBJECT_STORE_ACCESS_KEY("", "Id of an access key for that bucket"),
    OBJECT_STORE_SECRET_KEY("", "Secret of that key"),

    STORE_REPAIR_DELAY("12h", "How long a desktop member or cloud may be unreachable before its pieces are rebuilt "
            + "in other stores, 1s to 30d"),
    MEMBER_TLS_PORT("", "Port to which desktop members connect with TLS, usually 8766; empty: none"),
    MEMBER_HOST("0.0.0.0", "Address that MEMBER_TLS_PORT and MEMBER_PORT listen on"),
    MEMBER_URLS("", "Addresses at which desktop members reach this node, such as ssl://a.example.org:8766, "
            + "comma-separated; empty: its ports on the host of URL"),
    ALLOW_PRIVATE_CLOUDS("false", "Whether users may add clouds and webhooks with loopback and private addresses, or "
            + "without TLS; they can then make this node send requests to its own network"),

    DROPBOX_CLIENT_ID("", "Client id of your app at Dropbox; empty: Dropbox is not offered"),
    DROPBOX_CLIENT_SECRET("", "Client secret of that app"),
    DROPBOX_URLS("", "Other addresses than the usual ones, comma-separated: authorize=URL, token=URL, api=URL, "
            + "content=URL"),
    ONEDRIVE_CLIENT_ID("", "Client id of your app at OneDrive; empty: OneDrive is not offered"),
    ONEDRIVE_CLIENT_SECRET("", "Client secret of that app"),
    ONEDRIVE_URLS("", "Other addresses of OneDrive, written like DROPBOX_URLS"),
    ONEDRIVE_SCOPE("", "OAuth scope that users grant; empty: offline_access User.Read Files.ReadWrite.AppFolder"),
    GOOGLE_CLIENT_ID("", "Client id of your app at Google Drive; empty: Google Drive is not offered"),
    GOOGLE_CLIENT_SECRET("", "Client secret of that app"),
    GOOGLE_URLS("", "Other addresses of Google Drive, written like DROPBOX_URLS"),
    BOX_CLIENT_ID("", "Client id of your app at Box; empty: Box is not offered"),
    BOX_CLIENT_SECRET("", "Client secret of that app"),
    BOX_URLS("", "Other addresses of Box, written like DROPBOX_URLS"),

    SOS_STRICT("true", "Whether an SOS id of 40 hexadecimal digits must be the SHA-1 of the bytes"),

    DTFC_HTTPS("false", "Whether the dtfc protocol redirects a GET to https; health checks, dtfc servers and "
            + "requests from this machine are exempt"),
    DTFC_PERMANENT_DELETES("false", "Whether bytes that a dtfc client deleted are refused when a dtfc client stores "
            + "them again"),
    DTFC_TRANSFERS("32", "Concurrent dtfc requests per address (IPv6: per /64), up to 10000, 0 for no limit; further "
            + "requests get 429"),
    DTFC_COPIES("", "Rules for the number of copies of dtfc files, such as video/*=2,*.log=1: the first rule that "
            + "matches the name or type applies; other files use COPIES"),
    DTFC_PEER_FILE("", "File with URLs of original dtfc servers, one per line, reloaded when it changes; if a dtfc "
            + "client requests a file that no node has, it is fetched from the first server that has it"),
    DTFC_COUCHDB("", "URL of a CouchDB; for clients with a session there (AuthSession cookie), DTFC_TRANSFERS "
            + "applies per user instead of per address; empty: none"),

    HIFADHI_INSTANCE_NAME("", "Name of this node as a Hifadhi instance: 1 to 128 characters, without @ and slashes; "
            + "empty: UNNAMED, or the name of the node that has the files"),
    HIFADHI_SHARD_KEY("", "Key that Hifadhi clients and instances send in the header SHARD-KEY, in ASCII; empty: "
            + "Hifadhi clients cannot store files"),
    HIFADHI_PASSWORD("", "A second key for Hifadhi clients, which cannot register instances; empty: none"),
    HIFADHI_GOSSIP_INSTANCE("", "Hifadhi instance to register with, as host or host:port; prefix it with https:// to "
            + "rule out http; empty: none"),
    HIFADHI_CACHE_LIMIT("40", "GiB reserved for caching files from other Hifadhi instances, 0 to 1000000; at most a "
            + "quarter of the capacity is used"),
    HIFADHI_HOME_PAGE("false", "Whether / shows Hifadhi's landing page; the web page of the drive is then at "
            + "/index.html"),

    MEMBER_PORT("", "Port to which Cloudstrype's array client connects without TLS, usually 8765; empty: none");

    private final String defaultValue;
    private final String meaning;

    Setting(String defaultValue, String meaning) {
        this.defaultValue = defaultValue;
        this.meaning = meaning;
    }

    public String defaultValue() {
        return defaultValue;
    }

    /** Unit, range and effect in one sentence. */
    public String meaning() {
        return meaning;
    }

    /** Whether the value must not be shown. */
    public boolean isSecret() {
        return this == HIFADHI_SHARD_KEY || this == HIFADHI_PASSWORD || name().endsWith("_SECRET_KEY")
                || name().endsWith("_CLIENT_SECRET");
    }
}
