package apidrive.bench.server;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** A file system inside a file, which a benchmark can fill completely. Needs root. */
public final class SmallDisk implements AutoCloseable {
    private static final List<String> PROGRAMS = List.of("/usr/sbin/mkfs.ext4", "/usr/bin/mount", "/usr/bin/umount");
    private static final int STEP = 1 << 20;  // bytes of ballast per write; halved when a write fails

    private final Path image;
    private final Path folder;
    private final Path ballast;

    public SmallDisk(Path directory, long bytes) throws Exception {
        image = directory.resolve("disk.image");
        folder = Files.createDirectories(directory.resolve("disk"));
        ballast = folder.resolve("ballast");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength(bytes);
        }
        run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        run("mount", "-o", "loop", image.toString(), folder.toString());
    }

    /** Returns the reason why no such disk can be created; empty if one can. */
    public static Optional<String> missing() {
        boolean able = "root".equals(System.getProperty("user.name"))
                && PROGRAMS.stream().allMatch(program -> Files.isExecutable(Path.of(program)));
        return able ? Optional.empty() : Optional.of("a disk to fill needs root and " + String.join(", ", PROGRAMS));
    }

    public Path folder() {
        return folder;
    }

    public long freeBytes() throws IOException {
        return Files.getFileStore(folder).getUsableSpace();
    }

    /** Uses up all free space. */
    public void fill() throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(STEP);
        try (FileChannel out = FileChannel.open(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int step = STEP; step > 0; ) {
                try {
                    out.write(zeros.clear().limit(step));
                } catch (IOException _) {
                    step /= 2;  // less than this is free
                }
            }
        }
    }

    @Override
    public void close() throws Exception {
        run("umount", folder.toString());
        Files.delete(image);
    }

    private static void run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        if (process.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + ": " + output);
        }
    }
}
