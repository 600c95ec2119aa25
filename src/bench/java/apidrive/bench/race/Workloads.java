package apidrive.bench.race;

import static apidrive.bench.client.Payload.KIB;
import static apidrive.bench.client.Payload.MIB;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import apidrive.bench.race.Load.Shape;
import apidrive.bench.race.Reads.Request;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.race.Workload.Scope;

/** Lists the workloads, in the order of the tables. Unless its name says otherwise, a workload has 16 clients. */
final class Workloads {
    private static final int CLIENTS = 16;
    private static final int SMALL = 4 * KIB;
    private static final int LARGE = 256 * MIB;

    private final List<Workload> all = new ArrayList<>();

    private Workloads() {
    }

    /** {@code tree} is the folder that rclone copies. */
    static List<Workload> ofOneNode(Path tree) {
        Workloads list = new Workloads();
        list.addSmallFiles("", Scope.ALL, CLIENTS);
        list.addSmallFiles(", 1 client", Scope.MINIO, 1);
        list.add("overwrite 4 KiB", Scope.MINIO, shape(SMALL, CLIENTS),
                (name, entrant, shape) -> new Puts(name, entrant, shape, true));
        list.add("list 1,000 keys, 1 client", Scope.ALL, shape(SMALL, 1), reads(Request.LIST));
        list.addPutAndGet("4 KiB, quota", Scope.NODE, new Shape(SMALL, CLIENTS, Access.QUOTA));
        list.add("DELETE 4 KiB, quota", Scope.NODE, new Shape(SMALL, CLIENTS, Access.QUOTA), Deletes::new);
        list.addPutAndGet("4 KiB, 16 accounts", Scope.NODE, new Shape(SMALL, CLIENTS, Access.ACCOUNTS));
        list.addPutAndGet("4 KiB, WebDAV", Scope.NODE, new Shape(SMALL, CLIENTS, Access.WEBDAV));
        list.addPutAndGet("16 KiB", Scope.MINIO, shape(16 * KIB, CLIENTS));
        list.addPutAndGet("64 KiB", Scope.MINIO, shape(64 * KIB, CLIENTS));
        list.addPutAndGet("1 MiB", Scope.ALL, shape(MIB, CLIENTS));
        list.addLargeFiles();
        list.all.add(new Workload(RcloneCopy.NAME, Scope.ALL, 0, entrant -> new RcloneCopy(entrant, tree)));
        return list.all;
    }

    static List<Workload> ofNetwork() {
        Workloads list = new Workloads();
        list.addPutAndGet("4 KiB", Scope.ALL, shape(SMALL, CLIENTS));
        list.addPutAndGet("1 MiB", Scope.ALL, shape(MIB, CLIENTS));
        return list.all;
    }

    /** Returns the workloads of a {@link NodeWithObjectStore}. */
    static List<Workload> ofObjectStore() {
        Workloads list = new Workloads();
        list.addPutAndGet("256 MiB", Scope.ALL, shape(LARGE, 1));
        list.add("multipart 256 MiB", Scope.ALL, shape(LARGE, 1), Multipart::new);
        list.addPutAndGet("2 MiB", Scope.ALL, shape(2 * MIB, CLIENTS));
        return list.all;
    }

    /** Returns the workloads of a {@link NodeWithFiles}. */
    static List<Workload> ofManyFiles() {
        Workloads list = new Workloads();
        list.addAmongMany("PUT 4 KiB", SMALL, CLIENTS, ManyFiles.Request.PUT);
        list.addAmongMany("PUT 8 KiB", NodeWithFiles.CHUNKED_BYTES, CLIENTS, ManyFiles.Request.PUT);
        list.addAmongMany("GET 256 bytes", NodeWithFiles.INLINE_BYTES, CLIENTS, ManyFiles.Request.GET);
        list.addAmongMany("GET 8 KiB", NodeWithFiles.CHUNKED_BYTES, CLIENTS, ManyFiles.Request.GET);
        list.addAmongMany("list 1,000 keys, 1 client", SMALL, 1, ManyFiles.Request.LIST);
        return list.all;
    }

    private void addSmallFiles(String suffix, Scope scope, int clients) {
        addPutAndGet("4 KiB" + suffix, scope, shape(SMALL, clients));
        add("HEAD 4 KiB" + suffix, scope, shape(SMALL, clients), reads(Request.HEAD));
        add("DELETE 4 KiB" + suffix, scope, shape(SMALL, clients), Deletes::new);
    }

    /** Each of these has one client. */
    private void addLargeFiles() {
        Shape large = shape(LARGE, 1);
        for (String method : List.of("PUT", "GET")) {
            boolean writes = method.equals("PUT");
            add(method + " 256 MiB", Scope.ALL, large, writes ? Workloads::puts : reads(Request.GET));
            add(method + " 256 MiB, PostgreSQL alone", Scope.NODE, large,
                    (name, entrant, shape) -> new PostgresAlone(name, (ApiDrive) entrant, shape, writes));
        }
        add("multipart 256 MiB", Scope.MINIO, large, Multipart::new);
    }

    private void addPutAndGet(String name, Scope scope, Shape shape) {
        add("PUT " + name, scope, shape, Workloads::puts);
        add("GET " + name, scope, shape, reads(Request.GET));
    }

    private void addAmongMany(String name, int bytes, int clients, ManyFiles.Request request) {
        add(name, Scope.ALL, new Shape(bytes, clients, Access.ACCOUNTS),
                (workload, entrant, shape) -> new ManyFiles(workload, (NodeWithFiles) entrant, shape, request));
    }

    private interface Factory {
        Load create(String name, Entrant entrant, Shape shape);
    }

    private void add(String name, Scope scope, Shape shape, Factory factory) {
        all.add(new Workload(name, scope, shape.bytes() / MIB, entrant -> factory.create(name, entrant, shape)));
    }

    private static Load puts(String name, Entrant entrant, Shape shape) {
        return new Puts(name, entrant, shape, false);
    }

    private static Factory reads(Request request) {
        return (name, entrant, shape) -> new Reads(name, entrant, shape, request);
    }

    private static Shape shape(int bytes, int clients) {
        return new Shape(bytes, clients, Access.S3);
    }
}
