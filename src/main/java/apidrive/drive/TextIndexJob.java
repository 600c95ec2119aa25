package apidrive.drive;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.DirectoryDisk;
import apidrive.directory.files.index.TextIndex;
import apidrive.directory.files.index.TextIndex.Outcome;
import apidrive.directory.files.index.TextIndex.Result;
import apidrive.directory.files.index.TextQueue;
import apidrive.directory.files.version.FileVersion;
import apidrive.drive.preview.Texts;
import apidrive.parser.UnreadableFile;
import apidrive.parser.text.TextFormat;
import com.google.common.base.CharMatcher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the text of queued files for the search. Its steps alternate between recent changes and the whole queue. */
public final class TextIndexJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(TextIndexJob.class);
    private static final Duration IDLE = Duration.ofSeconds(1);
    /** A space's turn ends with the file that exceeds this time, or these bytes in memory. */
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final long TURN_BYTES = 2 << 20;
    private static final int REST_DIVISOR = 2;  // so the job leaves a third of its processor to requests

    private final Services services;
    private final Texts texts;
    private final DirectoryDisk disk;
    private final TextIndex index;
    private final TextQueue recent;
    private final TextQueue all;
    private boolean prefersRecent;

    /** {@code database} is the directory's. The index does not grow while {@code disk} is full. */
    public TextIndexJob(Database database, Services services, Texts texts, DirectoryDisk disk) {
        this.services = services;
        this.texts = texts;
        this.disk = disk;
        this.index = new TextIndex(database);
        this.recent = TextQueue.recent(database);
        this.all = TextQueue.all(database);
    }

    @Override
    public String name() {
        return "text-index";
    }

    @Override
    public String description() {
        return "Reads the text of new and changed documents, if search in contents is on";
    }

    @Override
    public Duration step(Instant now) {
        long start = System.nanoTime();
        prefersRecent = !prefersRecent;
        Optional<TextQueue.Batch> batch = prefersRecent ? recent.next().or(all::next) : all.next();
        if (batch.isEmpty()) {
            return IDLE;
        }
        index.save(batch.get().space(), read(batch.get()));
        return Duration.ofNanos(Math.min(IDLE.toNanos(), (System.nanoTime() - start) / REST_DIVISOR));
    }

    private List<Result> read(TextQueue.Batch batch) {
        long end = System.nanoTime() + TURN.toNanos();
        List<Result> results = new ArrayList<>();
        long bytes = 0;
        for (TextQueue.Item item : batch.items()) {
            Result result = read(batch, item, bytes < batch.room() && disk.mayGrow());
            results.add(result);
            bytes += result.bytes();
            if (bytes >= TURN_BYTES || System.nanoTime() - end >= 0) {
                break;
            }
        }
        return results;
    }

    private Result read(TextQueue.Batch batch, TextQueue.Item item, boolean hasRoom) {
        if (item.isIndexed()) {
            return item.isOutdated() && hasRoom ? renew(batch, item) : new Result(item, Outcome.UNCHANGED);
        }
        if (item.format().isEmpty()) {
            return new Result(item, Outcome.NO_DOCUMENT);
        }
        return hasRoom ? parse(batch.spaceName(), item) : new Result(item, Outcome.POSTPONED);
    }

    /** Makes new words from the indexed text. Reads only a file whose encoding may have been guessed wrongly. */
    private Result renew(TextQueue.Batch batch, TextQueue.Item item) {
        Optional<String> text = index.text(batch.space(), item.entry());
        boolean isGuessed = Set.of(TextFormat.PLAIN, TextFormat.HTML).contains(item.format().orElseThrow())
                && !CharMatcher.ascii().matchesAllOf(text.orElse(""));
        Result parsed = isGuessed ? parse(batch.spaceName(), item) : new Result(item, Outcome.UNCHANGED);
        return parsed.text().isPresent() ? parsed : Result.parsed(item, text);
    }

    private Result parse(String space, TextQueue.Item item) {
        FileVersion version = item.version().orElseThrow();
        try {
            OpenFile file = new OpenFile(version, services.openWithoutCaller(space, version));
            return Result.parsed(item, Optional.of(texts.forJob(file, name(version)).text()));
        } catch (UnreadableFile _) {
            return Result.parsed(item, Optional.empty());
        } catch (RuntimeException e) {  // one file must not hold up the queue
            LOG.info("indexing postponed space={} entry={} reason={}", space, item.entry(), e.toString());
            return new Result(item, Outcome.POSTPONED);
        }
    }

    private static String name(FileVersion version) {
        return version.object().label().fileName().orElse("");
    }
}
