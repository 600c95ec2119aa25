package apidrive.http.route;

import static com.google.common.base.Strings.nullToEmpty;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.config.ProtocolName;
import apidrive.common.gate.RequestClass;
import apidrive.common.text.UpperCase;
import apidrive.http.RequestPath;
import apidrive.http.route.Route.Callers;
import apidrive.http.route.Route.Flag;
import apidrive.http.route.Route.Origins;
import apidrive.http.route.Route.Server;
import jakarta.servlet.http.HttpServletRequest;

/**
 * What each route of a node is. All filters ask this table, and a path without a row reaches no code. {@link Route}
 * explains the columns. The first row that covers a path applies; braces list several paths. A request that
 * {@linkplain #isSignedForS3 is signed for S3} has the row of S3, whatever its path.
 */
public final class RouteTable {
    private static final List<Route> ROWS = parse("""
        path                                        server    callers  class     origins flags
        /api/drive/{store,chunk/*}                  handler   public   transfer  read    any-case in-memory
        /api/drive/retrieve                         handler   public   transfer  read    any-case post-reads in-memory
        /api/peer/*                                 handler   own      admin     none    in-memory peer
        /api/drive/files/*                          handler   own      light     read    directory limits
        /api/drive/changes/*                        handler   own      light     read    no-store directory limits
        /s/*                                        handler   own      light     read    directory
        /api/drive/batch/{retrieve,renew}           jax-rs    public   transfer  read    any-case post-reads
        /api/drive/batch/store                      jax-rs    public   transfer  read    any-case
        /api/drive/object/*                         jax-rs    public   light     read    any-case
        /api/drive/upload                           jax-rs    public   light     read    any-case directory limits
        /api/drive/upload/*                         jax-rs    public   light     read    any-case no-prefetch \
                                                                                         directory limits
        /api/drive/{slots,load,network,servers}     jax-rs    public   light     read    any-case limits
        /api/drive/openapi.json                     jax-rs    all      light     read    any-case
        /api/drive/{session,jwt,registration}       jax-rs    own      password  read    any-case no-store directory
        /api/drive/password-link/*                  jax-rs    own      password  read    any-case no-store directory
        /api/drive/account/{password,email}         jax-rs    own      password  read    any-case no-store directory
        /api/drive/account/recent-sign-in           jax-rs    own      password  read    any-case no-store directory
        /api/drive/account/second-factor            jax-rs    own      password  read    any-case no-store directory
        /api/drive/account/*                        jax-rs    own      light     read    any-case no-store directory
        /api/drive/{search,recent/*,favourites}     jax-rs    own      heavy     read    any-case no-store directory
        /api/drive/mounts/*                         jax-rs    own      light     read    any-case no-store directory
        /api/drive/actors/*                         jax-rs    own      heavy     read    any-case no-store directory
        /api/drive/{shares/*,reads/*,people}        jax-rs    own      light     read    any-case no-store directory
        /api/drive/{storage/*,encryption/*}         jax-rs    own      light     read    any-case no-store directory
        /api/drive/{webhooks/*,groups/*,review/*}   jax-rs    own      light     read    any-case no-store directory
        /api/drive/favourites/*                     jax-rs    own      light     read    any-case no-store directory
        /api/drive/{sign-on,sign-on/complete}       jax-rs    own      password  none    no-store directory
        /api/drive/sign-on/*                        jax-rs    own      light     none    no-store directory
        /api/drive/join                             jax-rs    own      light     none    no-store directory
        /accounts/{login/*,logout}                  jax-rs    own      light     read    no-store directory
        /health/{live,ready}                        jax-rs    all      admin     read    in-memory
        /metrics                                    jax-rs    all      admin     none

        /api/admin/session                          jax-rs    admin    admin     none    no-store post-signs-in
        /api/admin/{accounts/*,spaces/*,shares/*}   jax-rs    admin    admin     none    no-store directory
        /api/admin/{files/*,sos/*}                  jax-rs    admin    admin     none    no-store directory
        /api/admin/{dtfc/*,hifadhi/*}               jax-rs    admin    admin     none    no-store directory
        /api/admin/{join-tokens,master-key/*}       jax-rs    admin    admin     none    no-store directory
        /api/admin/{policy,brand/*,clock/confirm}   jax-rs    admin    admin     none    no-store directory
        /api/admin/{oidc/*,ldap/*,providers/*}      jax-rs    admin    admin     none    no-store directory
        /api/admin/{second-factor/*,mail/*}         jax-rs    admin    admin     none    no-store directory
        /api/admin/{strangers/*,alerts/*}           jax-rs    admin    admin     none    no-store directory
        /api/admin/backup/*                         jax-rs    admin    admin     none    no-store directory backup
        /api/admin/import/files/*                   jax-rs    admin    light     none    no-store directory
        /api/admin/import/*                         jax-rs    admin    admin     none    no-store directory
        /api/admin/backup-plan/*                    jax-rs    admin    admin     none    no-store directory
        /api/admin/restore-points/*                 jax-rs    admin    admin     none    no-store directory
        /api/admin/network/release                  jax-rs    admin    admin     none    no-store directory
        /api/admin/{network/*,node,slots,settings}  jax-rs    admin    admin     none    no-store
        /api/admin/objects/*                        jax-rs    admin    admin     none    no-store directory
        /api/admin/{chunks/*,blocks/*}              jax-rs    admin    admin     none    no-store
        /api/admin/{storage,database,fsck,jobs/*}   jax-rs    admin    admin     none    no-store
        /api/admin/{directory,health}               jax-rs    admin    admin     none    no-store
        /api/admin/directory/switch                 jax-rs    admin    admin     none    no-store directory
        /api/admin/{history,events,clients,limits}  jax-rs    admin    admin     none    no-store
        /api/admin/{tokens/*,links,audit}           jax-rs    admin    admin     none    no-store directory
        /api/admin/{reads,reads.csv}                jax-rs    admin    admin     none    no-store directory
        /api/admin/{changes,changes.csv,search}     jax-rs    admin    admin     none    no-store directory

        /{admin/*,shared/*,style.css}               page      all      admin     read
        /lib/{chart.js,site.js,logo}                page      all      admin     read
        /{lib/*,docs/*}                             page      all      light     read
        /{,index.html}                              page      all      light     read    directory
        /{start/*,drive/*,view/*,account/*,link/*}  page      all      light     read    directory
        /home                                       page      all      light     read    any-case directory
        /home/index                                 page      all      light     read    any-case directory

        /{api/*,accounts/*,health/*,metrics/*}      none      public   light     none    any-case

        /s3/*                                       protocol  own      light     own     directory
        /hifadhi/*                                  protocol  own      light     write   directory
        /{dav/*,sync/*,cloudstrype/*}               protocol  own      light     read    directory
        /sos/*                                      protocol  public   light     read    directory
        /dtfc/*                                     protocol  public   light     read    directory fallback""");

    /** The row of all other paths. */
    public static final Route UNKNOWN =
            new Route("/*", Server.NONE, Callers.PUBLIC, RequestClass.LIGHT, Origins.NONE, Set.of());

    private static final Map<ProtocolName, Route> PROTOCOLS = Stream.of(ProtocolName.values()).collect(
            Collectors.toMap(name -> name, name -> ROWS.stream()
                    .filter(row -> row.path().equals("/" + name.system() + "/*")).findFirst().orElseThrow()));

    private static final Pattern S3_HEADER = Pattern.compile("AWS(4-| )");
    private static final Pattern S3_QUERY = Pattern.compile("(^|&)(X-Amz-Credential|AWSAccessKeyId)=");
    private static final Pattern S3_PREFLIGHT = Pattern.compile("(?i)x-amz-date");

    private RouteTable() {
    }

    /** Returns all rows, with one path in each. */
    public static List<Route> rows() {
        return ROWS;
    }

    /** Returns the row of a protocol's prefix. It also applies to the other requests that the protocol gets. */
    public static Route of(ProtocolName protocol) {
        return PROTOCOLS.get(protocol);
    }

    /** Whether a request has an S3 signature, valid or not, or is the CORS preflight of such a request. */
    public static boolean isSignedForS3(HttpServletRequest request) {
        return S3_HEADER.matcher(nullToEmpty(request.getHeader("Authorization"))).lookingAt()
                || S3_QUERY.matcher(nullToEmpty(request.getQueryString())).find()
                || request.getMethod().equals("OPTIONS")
                && S3_PREFLIGHT.matcher(nullToEmpty(request.getHeader("Access-Control-Request-Headers"))).find();
    }

    /**
     * Returns the row of a request that no protocol claims. Handlers and pages use the decoded path, but JAX-RS
     * matches the literal one. So a request reaches JAX-RS only if both paths have the same row.
     */
    public static Route of(HttpServletRequest request) {
        Route route = isSignedForS3(request) ? of(ProtocolName.S3) : find(RequestPath.of(request));
        return route.server() != Server.JAX_RS || route.equals(find(RequestPath.literal(request))) ? route : UNKNOWN;
    }

    /** Returns the row that both the decoded and the literal path have; {@link #UNKNOWN} if they differ. */
    public static Route ofBothPaths(HttpServletRequest request) {
        Route route = of(request);
        return route.equals(find(RequestPath.literal(request))) ? route : UNKNOWN;
    }

    /** Returns the row of a path of the node's own API or pages; {@link #UNKNOWN} if there is none. */
    public static Route find(String path) {
        for (Route row : ROWS) {  // a plain loop, because this runs for every request
            if (row.server() != Server.PROTOCOL && row.covers(path)) {
                return row;
            }
        }
        return UNKNOWN;
    }

    private static List<Route> parse(String table) {
        return table.lines().skip(1).filter(line -> !line.isEmpty()).map(line -> line.split(" +"))
                .flatMap(cells -> paths(cells[0]).map(path -> new Route(path, value(Server.class, cells[1]),
                        value(Callers.class, cells[2]), value(RequestClass.class, cells[3]),
                        value(Origins.class, cells[4]),
                        Stream.of(cells).skip(5).map(flag -> value(Flag.class, flag))
                                .collect(Collectors.toUnmodifiableSet())))).toList();
    }

    private static Stream<String> paths(String cell) {
        String[] parts = cell.split("[{}]");
        return parts.length == 1 ? Stream.of(cell) : Stream.of(parts[1].split(",")).map(end -> parts[0] + end);
    }

    private static <E extends Enum<E>> E value(Class<E> type, String text) {
        return Enum.valueOf(type, UpperCase.of(text).replace('-', '_'));
    }
}
