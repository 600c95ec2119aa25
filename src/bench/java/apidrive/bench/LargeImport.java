package apidrive.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.bench.measure.Markdown;
import apidrive.bench.measure.Seconds;
import apidrive.bench.server.ServerProcess;
import apidrive.bench.server.Testbed;

/**
 * Imports a Nextcloud of ten people with 10,000 files each, and then again without changes. Sizes are spread evenly
 * over the powers of two from 256 bytes to 256 KiB, and one file in 5,000 has 20 MiB. For comparison, {@code cp}
 * copies one person's files to the same node.
 */
record LargeImport(Testbed testbed) implements Section {
    private static final String DATABASE = "bench_import";
    private static final int PEOPLE = 10;
    private static final int FOLDERS = 400;  // of each person
    private static final int FILES_IN_FOLDER = 25;
    private static final int FILES = PEOPLE * FOLDERS * FILES_IN_FOLDER;
    private static final double TARGET_FILES_PER_SECOND = 500;
    private static final double TARGET_SECONDS_AGAIN = 60;
    /** Gives the files ids above those of the folders. */
    private static final String ADD_FILES = """
            INSERT INTO oc_filecache
            SELECT 1000 * folder.fileid + 1000000 + number, storage, path || '/' || number || '.bin', fileid,
                   number || '.bin', 5, size_of, mtime, 0, 'etag'
              FROM oc_filecache AS folder, unnest(?::integer[]) WITH ORDINALITY AS file (size_of, number)
             WHERE fileid = ?""";

    @Override
    public List<String> names() {
        return List.of("files: import");
    }

    @Override
    public String measure() throws Exception {
        Path folder = testbed.folder().resolve("nextcloud");
        String server = "http://127.0.0.1:" + testbed.jetty("import", DATABASE).get().port();
        Path token = Files.writeString(testbed.folder().resolve("token"), testbed.databases().adminToken(DATABASE));
        List<String> drive = List.of("--server", server, "--token-file", token.toString(), "--quiet");
        try (TestNextcloud nextcloud = new TestNextcloud(folder)) {
            long bytes = fill(nextcloud);
            double first = run(drive, "import", "nextcloud", folder.toString());
            double again = run(drive, "import", "nextcloud", folder.toString());
            double copy = run(drive, "cp", "-r", nextcloud.data("person0/files").toString(), "drive:/person0/copy");
            Markdown table = new Markdown("files/s", "target", "MiB/s", "rate of cp", "second run, s", "target");
            table.row(Markdown.format("%.0f", FILES / first),
                    Markdown.atLeast(TARGET_FILES_PER_SECOND, FILES / first, "%.0f"),
                    Markdown.format("%.0f", bytes / first / (1 << 20)), Markdown.format("%.2f", PEOPLE * copy / first),
                    Markdown.format("%.0f", again), Markdown.atMost(TARGET_SECONDS_AGAIN, again, "%.0f"));
            return Markdown.format("### An import of %,d files with %.1f GB\n\n", FILES, bytes / 1e9) + table;
        }
    }

    /** Returns the bytes of all files. */
    private static long fill(TestNextcloud nextcloud) throws IOException {
        Random random = new Random(1);
        long total = 0;
        nextcloud.sql("CREATE INDEX ON oc_filecache (storage, path)");
        for (int person = 0; person < PEOPLE; person++) {
            nextcloud.user("person" + person, TestNextcloud.hash("unused"));
            for (int number = 0; number < FOLDERS; number++) {
                String path = "person" + person + "/files/" + number % 20 + "/" + number;
                long id = nextcloud.folder(path);
                int[] sizes = new int[FILES_IN_FOLDER];
                for (int file = 0; file < sizes.length; file++) {
                    sizes[file] = random.nextInt(5_000) == 0 ? 20 << 20 : (int) Math.pow(2, random.nextDouble(8, 18));
                    byte[] content = new byte[sizes[file]];
                    random.nextBytes(content);
                    Files.write(nextcloud.data(path + "/" + (file + 1) + ".bin"), content);
                    total += content.length;
                }
                nextcloud.sql(ADD_FILES, sizes, id);
            }
        }
        nextcloud.sql("ANALYZE oc_filecache");
        return total;
    }

    /** Returns the seconds that a command of the WAR takes. */
    private static double run(List<String> options, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(ServerProcess.java(), "-jar", "target/apidrive.war"));
        command.addAll(List.of(arguments));
        command.addAll(options);
        return Seconds.of(() -> {
            if (new ProcessBuilder(command).redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor() != 0) {
                throw new IOException("apidrive " + arguments[0] + " has failed");
            }
        });
    }
}
