package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;

import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * Measures the Files page in Chromium, and prints a table. No build runs it by itself:
 * {@code mvn test -Dtest=FilesPageSpeed -Djava.of.tests= -Dmaven.test.redirectTestOutputToFile=false}.
 */
class FilesPageSpeed {
    private static final int LISTED_FILES = 10_000;
    private static final int UPLOADED_FILES = 1_000;
    private static final int PHOTOS = 200;
    private static final int GRID_HEIGHT = 8_000;  // pixels, so that all photos are on the screen
    private static final int FILE_BYTES = 1_024;
    private static final int CLIENTS = 8;
    private static final int WARM_UP = 10;
    private static final int SAMPLES = 15;
    private static final int UPLOAD_ROUNDS = 4;  // the first one warms up
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** Scripts for WebDriver, whose last argument receives the result. */
    private static final String OPEN = """
            const [hash, rows, done] = arguments, start = performance.now();
            location.hash = hash;
            const check = () => Number(document.getElementById('files').ariaRowCount) === rows + 1
              ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check);
            requestAnimationFrame(check);""";
    private static final String OPEN_GRID = """
            const [hash, photos, done] = arguments, start = performance.now();
            location.hash = hash;
            const loaded = () => [...document.querySelectorAll('.is-grid img')].filter((one) => one.naturalWidth > 0);
            const check = () => loaded().length === photos
              ? setTimeout(() => done(performance.now() - start)) : requestAnimationFrame(check);
            requestAnimationFrame(check);""";
    private static final String SCROLL = """
            const [done] = arguments, frames = [];
            const step = (before) => requestAnimationFrame((now) => {
              frames.push(now - before);
              scrollBy(0, 120);
              frames.length < 300 ? step(now) : done(frames.slice(1));
            });
            step(performance.now());""";
    private static final String AWAIT_UPLOADS = """
            const [done] = arguments;
            const timer = setInterval(() => {
              if (document.querySelector('.upload-tray')?.textContent.includes('1,000 files uploaded')) {
                clearInterval(timer);
                done();
              }
            }, 50);""";
    private static final String COUNT_REQUESTS = """
            return performance.getEntriesByType('resource').filter(({ name }) => name.includes('/api/')).length""";

    /** Real time and processor times, in milliseconds. This JVM runs both the node and the client. */
    private record Usage(long millis, long java, long chromium) {
        static Usage now() {
            long chromium = ProcessHandle.current().descendants()
                    .filter(child -> child.info().command().orElse("").contains("chrom"))
                    .mapToLong(Usage::processorMillis).sum();
            return new Usage(System.nanoTime() / 1_000_000, processorMillis(ProcessHandle.current()), chromium);
        }

        Usage since(Usage start) {
            return new Usage(millis - start.millis, java - start.java, chromium - start.chromium);
        }

        private static long processorMillis(ProcessHandle process) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
        }
    }

    @TempDir
    Path folder;

    @Test
    void measure() throws IOException {
        try (TestNode node = TestNode.startDurable(Map.of());
                PageBrowser browser = new PageBrowser(folder)) {
            TestClient ada = invite(administrator(node), "ada");
            concurrently(CLIENTS, client -> IntStream.range(0, LISTED_FILES / CLIENTS)
                    .map(file -> ada.write(FILES + "ada/many/" + client + "-" + file + ".txt", "text")).sum());
            signIn(node, browser);

            System.out.println("| what | median (lowest–highest) |\n| --- | --- |");
            print("open a folder of 10,000 files, ms", open(browser));
            print("time between frames while scrolling, ms", ((List<?>) browser.driver.executeAsyncScript(SCROLL))
                    .stream().map(millis -> ((Number) millis).doubleValue()).toList());
        }
    }

    @Test
    void measureUpload() throws IOException {
        try (TestNode node = TestNode.startDurable(Map.of());
                PageBrowser browser = new PageBrowser(folder)) {
            TestClient ada = invite(administrator(node), "ada");
            ada.status("PUT", FILES + "ada/first/");
            signIn(node, browser);

            print("upload of 1,000 files, relative to the rate of the client", upload(node, ada, browser));
        }
    }

    @Test
    void measureGrid() throws IOException {
        try (TestNode node = TestNode.startDurable(Map.of());
                PageBrowser browser = new PageBrowser(folder)) {
            TestClient ada = invite(administrator(node), "ada");
            for (int number = 0; number < PHOTOS; number++) {
                ada.put(FILES + "ada/photos/" + number + ".jpg", photo(number)).is(201);
            }
            signIn(node, browser);
            browser.size(1280, GRID_HEIGHT);

            print("grid of 200 photos that this browser has shown, ms", openGrid(browser));
            browser.driver.executeCdpCommand("Network.enable", Map.of());
            browser.driver.executeCdpCommand("Network.setCacheDisabled", Map.of("cacheDisabled", true));
            print("the same without the browser's cache, ms", openGrid(browser));
        }
    }

    /** Noise, so that its thumbnail is no smaller than that of a real photo. */
    private static byte[] photo(int seed) throws IOException {
        BufferedImage image = new BufferedImage(640, 480, BufferedImage.TYPE_INT_RGB);
        int width = image.getWidth();
        int height = image.getHeight();
        image.setRGB(0, 0, width, height, new Random(seed).ints((long) width * height).toArray(), 0, width);
        ByteArrayOutputStream jpeg = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", jpeg);
        return jpeg.toByteArray();
    }

    private static void signIn(TestNode node, PageBrowser browser) {
        browser.driver.manage().timeouts().scriptTimeout(TIMEOUT);
        browser.size(1280, 800);
        browser.open(node.uri("/account/"));
        browser.find("[name=name]").sendKeys("ada", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("1 folder");
    }

    /** Loads the page anew each time. The first round makes the thumbnails. */
    private static List<Double> openGrid(PageBrowser browser) {
        return IntStream.rangeClosed(0, SAMPLES).mapToObj(round -> {
            browser.open(URI.create(browser.driver.getCurrentUrl()).resolve("/drive/?" + round));
            return ((Number) browser.driver.executeAsyncScript(OPEN_GRID, "#files/ada/photos/", PHOTOS)).doubleValue();
        }).toList().subList(1, SAMPLES + 1);
    }

    private static List<Double> open(PageBrowser browser) {
        return IntStream.range(0, WARM_UP + SAMPLES).mapToObj(_ -> {
            browser.driver.executeAsyncScript(OPEN, "#files/ada/", 1);
            return ((Number) browser.driver.executeAsyncScript(OPEN, "#files/ada/many/", LISTED_FILES)).doubleValue();
        }).toList().subList(WARM_UP, WARM_UP + SAMPLES);
    }

    private List<Double> upload(TestNode node, TestClient ada, PageBrowser browser) throws IOException {
        Path files = Files.createDirectory(folder.resolve("small"));
        Random random = new Random(1);
        for (int file = 0; file < UPLOADED_FILES; file++) {
            byte[] bytes = new byte[FILE_BYTES];
            random.nextBytes(bytes);
            Files.write(files.resolve(file + ".bin"), bytes);
        }
        Path token = Files.writeString(folder.resolve("token"),
                ada.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "speed").text("Secret")
                        .orElseThrow());
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < UPLOAD_ROUNDS; round++) {
            ada.status("PUT", FILES + "ada/browser" + round + "/");
            browser.open(node.uri("/drive/?" + round + "#files/ada/browser" + round + "/"));
            browser.awaitText("browser" + round);
            browser.driver.executeScript("performance.setResourceTimingBufferSize(10_000)");
            Usage start = Usage.now();
            browser.choose("#upload-folder", files);
            browser.driver.executeAsyncScript(AWAIT_UPLOADS);
            Usage between = Usage.now();
            Cli.Run copy = Cli.run("cp", "-r", files, "drive:/client" + round, "--server", node.uri(""),
                    "--token-file", token);
            assertThat(copy.code()).as(copy.err()).isZero();
            Usage ofClient = Usage.now().since(between);
            Usage ofBrowser = between.since(start);
            System.out.println("client: " + ofClient + "; browser: " + ofBrowser + ", requests: "
                    + browser.driver.executeScript(COUNT_REQUESTS));
            ratios.add((double) ofClient.millis() / ofBrowser.millis());
        }
        return ratios.subList(1, UPLOAD_ROUNDS);
    }

    private static void print(String what, List<Double> values) {
        List<Double> sorted = values.stream().sorted().toList();
        System.out.printf(Locale.ROOT, "| %s | %.2f (%.2f–%.2f) |%n", what, sorted.get(sorted.size() / 2),
                sorted.get(0), sorted.getLast());
    }
}
