package apidrive.screenshots;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Takes the pictures that its arguments name, or else all. Exits with 1 if one of them fails. */
public final class Screenshots {
    private static final Path IMAGES = Path.of("src/site/markdown/images");

    private Screenshots() {
    }

    /** The arguments are the folder of the {@link Stage}, its first port, and any names of pictures. */
    public static void main(String[] arguments) throws Exception {
        Stage stage = new Stage(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
        List<String> wanted = List.of(arguments).subList(2, arguments.length);
        List<String> failed = new ArrayList<>();
        String rules = TlsProxy.start("drive.example.org", stage.demo()) + ","
                + TlsProxy.start("a.example.org", stage.newDrive());
        try (Page page = new Page(rules, stage.read("demo/password"))) {
            Map<String, Callable<byte[]>> pictures = inOrder(new UsePictures(page, stage),
                    new AdminPictures(page, stage));
            wanted.stream().filter(name -> !pictures.containsKey(name)).forEach(failed::add);
            pictures.keySet().removeIf(name -> !wanted.isEmpty() && !wanted.contains(name));
            for (Map.Entry<String, Callable<byte[]>> picture : pictures.entrySet()) {
                Path file = IMAGES.resolve(picture.getKey() + ".png");
                try {
                    Palette.write(picture.getValue().call(), file);
                    System.out.println(file + ", " + Files.size(file) / 1000 + " kB");
                } catch (Exception | AssertionError e) {
                    failed.add(picture.getKey());
                    System.err.println(picture.getKey() + " failed: " + e + "\nThe page says: " + page.text());
                }
            }
        }
        if (!failed.isEmpty()) {
            System.err.println("Failed or unknown: " + String.join(" ", failed));
        }
        System.exit(failed.isEmpty() ? 0 : 1);
    }

    /** The pictures that change the company's files come late, and the one that kills a server comes last. */
    private static Map<String, Callable<byte[]>> inOrder(UsePictures use, AdminPictures admin) {
        Map<String, Callable<byte[]>> pictures = new LinkedHashMap<>();
        admin.addNewDrive(pictures);
        use.addFiles(pictures);
        admin.addPeople(pictures);
        admin.addSettings(pictures);
        admin.addHealthyDrive(pictures);
        use.addAccount(pictures);
        use.addPrograms(pictures);
        use.addChanges(pictures);
        admin.addTrouble(pictures);
        return pictures;
    }
}
