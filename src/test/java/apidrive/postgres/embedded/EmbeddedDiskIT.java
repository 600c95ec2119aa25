package apidrive.postgres.embedded;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.chunk.Put;
import apidrive.chunk.postgres.DiskSpaceJob;
import apidrive.chunk.postgres.PostgresChunkStore;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.directory.base.connection.DirectoryDisk;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.Dump;
import apidrive.directory.dumps.DumpWriter;
import apidrive.directory.dumps.LocalDumps;
import apidrive.directory.dumps.SignedDump;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What dumps and other nodes make of a small disk. It is empty, so that its free space is exact. */
class EmbeddedDiskIT {
    private static final MasterKey MASTER = new MasterKey(new byte[32]);
    private static final int FULL_MIB = 30;  // rows leave 32 MiB free
    /** About 3 MB that do not compress. */
    private static final String ADD_NOISE = """
            CREATE TABLE directory.noise AS SELECT sha512(i::text::bytea) FROM generate_series(1, 40000) AS i;
            GRANT SELECT ON directory.noise TO PUBLIC""";
    /** Autovacuum would return the space of deleted dumps to the database's disk, which is not the small one. */
    private static final String DISABLE_AUTOVACUUM =
            "ALTER TABLE apidrive.directory_dump_part SET (autovacuum_enabled = false)";

    @TempDir
    private Path folder;
    private final TestDatabase database = TestDatabase.migrated();
    private final Database runner = new Database(database.runner());
    private Disk disk;
    private UUID host = UUID.randomUUID();

    @BeforeEach
    void mount() throws Exception {
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", folder.toString()), "mounting needs root");
        disk = new EmbeddedDisk(new DiskReserve(folder), new Database(database.superuser()));
        NodeKey key = NodeKey.generate(new SecureRandom());
        runner.update("INSERT INTO directory.identity (id, encrypted_key) VALUES (?, ?)", key.id().uuid(),
                MASTER.encrypt(HexFormat.of().formatHex(key.encoded())));
    }

    @AfterEach
    void unmount() throws Exception {
        database.close();
        run("umount", folder.toString());
    }

    @Test
    void a_full_disk_keeps_its_dumps_and_takes_a_new_one_only_into_freed_space() throws Exception {
        LocalDumps local = new LocalDumps(runner, disk);
        DumpWriter writer = new DumpWriter(runner, MASTER, local);
        database.execute(ADD_NOISE);
        database.execute(DISABLE_AUTOVACUUM);
        SignedDump first = writer.dumpIfChanged();
        database.execute("DELETE FROM directory.noise WHERE get_byte(sha512, 0) < 128");
        resize(FULL_MIB);

        assertThatThrownBy(writer::dumpIfChanged).hasMessageContaining("no room for a dump");
        assertThat(local.list().dumps()).containsEntry(first, true);

        database.execute("DELETE FROM apidrive.directory_dump");
        await().untilAsserted(() -> assertThatCode(writer::dumpIfChanged).doesNotThrowAnyException());
        assertThat(writer.dumpIfChanged().size()).isLessThan(first.size());
        assertThat(database.number("SELECT pg_table_size('apidrive.directory_dump_part')"))
                .isLessThan(first.size() * 5 / 4);
    }

    @Test
    void a_full_disk_takes_chunks_into_the_part_with_freed_space() throws Exception {
        database.execute("""
                SELECT apidrive.create_table_part('chunk_data_0', 1);
                ALTER TABLE apidrive.chunk_data_0_1 SET (autovacuum_enabled = false);
                INSERT INTO apidrive.chunk_data_0_1
                SELECT gen_random_uuid(), -1, convert_to(repeat('x', 65536), 'UTF8') FROM generate_series(1, 20);
                DELETE FROM apidrive.chunk_data_0_1""");
        PostgresChunkStore store = new PostgresChunkStore(runner, disk, 10, MONTH);
        resize(FULL_MIB);

        await().until(() -> {
            new DiskSpaceJob(disk, store.pinnedParts()).step(NOON);
            return disk.room().orElseThrow() > 0;
        });
        store.pinnedParts().step(NOON);
        store.put(List.of(Put.pinned(chunk("new"), 3, List.of(), new UUID(1, 1), Optional.empty())), MONTH.from(NOON));

        assertThat(database.number("SELECT count(*) FROM apidrive.chunk_data_0_1")).isOne();
    }

    @Test
    void the_file_of_a_dump_leaves_room_for_the_write_ahead_log() throws Exception {
        database.execute(ADD_NOISE);
        resize(25);

        assertThatThrownBy(() -> runner.run(connection -> {
            Dump.beginSnapshot(connection);
            new Dump(folder.resolve("dump"), MASTER).write(connection);
        })).hasMessageContaining("no room for a dump");
    }

    @Test
    void other_nodes_learn_the_room_of_the_primary_and_forget_it_after_a_failover() throws Exception {
        DirectoryDisk primary = node(host, disk);
        DirectoryDisk other = node(UUID.randomUUID(), new ExternalDisk());
        primary.step(Instant.EPOCH);
        other.step(Instant.EPOCH);
        assertThat(other.room()).isBetween(900L << 20, primary.room());
        assertThat(other.mayGrow()).isTrue();

        resize(FULL_MIB);
        primary.step(Instant.EPOCH);
        other.step(Instant.EPOCH);
        assertThat(other.room()).isZero();
        assertThat(other.mayGrow()).isFalse();

        host = UUID.randomUUID();
        other.step(Instant.EPOCH);
        assertThat(other.room()).isEqualTo(Long.MAX_VALUE).isEqualTo(database.number("SELECT directory.disk_room()"));
    }

    @Test
    void the_reserve_for_a_start_gives_a_little_room_for_connections() throws Exception {
        DiskReserve reserve = new DiskReserve(folder);
        reserve.adjust();
        resize(104);
        reserve.adjust();

        for (int mib = 40; mib >= 32; mib--) {
            resize(mib);
            reserve.adjust();
            assertThat(reserve.freeBytes()).isEqualTo(mib > 32 ? DiskReserve.MIB : 0);
        }
        assertThat(new EmbeddedDisk(reserve, runner).roomForRows()).isEqualTo(Disk.EXHAUSTED);
    }

    private DirectoryDisk node(UUID id, Disk own) {
        runner.update("INSERT INTO directory.full_node VALUES (?, '')", id);
        return new DirectoryDisk(runner, () -> true, () -> Optional.of(host), id, own);
    }

    private void resize(int mib) throws Exception {
        assertThat(run("mount", "-o", "remount,size=" + mib + "m", folder.toString())).isTrue();
    }

    private static boolean run(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor() == 0;
    }
}
