package apidrive;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.backup.keys.AdminAccess;
import apidrive.backup.keys.KeyReplacement;
import apidrive.backup.recovery.DirectoryRestore;
import apidrive.backup.recovery.DirectoryTool;
import apidrive.cluster.status.Capacity;
import apidrive.cluster.transport.OutgoingHttp;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.problem.Problem;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.ChangeTable;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.rows.ContentRows;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.rows.LockRows;
import apidrive.directory.files.rows.TrashRows;
import apidrive.directory.files.rows.VersionRows;
import apidrive.directory.files.space.SpaceLock;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.protocols.multipart.MultipartRows;
import apidrive.directory.protocols.multipart.PartRows;
import apidrive.drive.Services;
import apidrive.http.route.Route;
import apidrive.http.route.RouteTable;
import apidrive.object.BlockStream;
import apidrive.object.ContentKey;
import apidrive.object.read.OpenObject;
import apidrive.object.read.RangeReader;
import apidrive.object.write.UploadPreconditions;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

/** Which code may use which. */
@AnalyzeClasses(packages = "apidrive", importOptions = ImportOption.DoNotIncludeTests.class)
class PackagesTest {
    private static final List<String> TOP_DOWN = List.of("app", "backup", "postgres", "client", "legacy", "api",
            "http", "drive", "piece", "directory.dumps", "directory.people", "directory.protocols",
            "directory.features", "directory.files", "directory.base", "object", "cluster", "chunk", "parser",
            "common");
    private static final int MAX_FILES = 30;
    private static final Path MAIN = Path.of("src/main/java/apidrive");
    private static final Pattern IMPORT = Pattern.compile("^import (?:static )?apidrive\\.(.+);", Pattern.MULTILINE);
    private static final DescribedPredicate<JavaClass> PROTOCOLS_FOR_FILES =
            resideInAnyPackage(patterns(List.of("api.files", "api.s3", "api.dav", "api.sync", "legacy")))
                    .and(not(resideInAPackage("apidrive.legacy.original")));

    @ArchTest
    static final ArchRule EVERY_CLASS_IS_IN_ONE_OF_THE_LISTED_PACKAGES = classes()
            .that().doNotHaveSimpleName("package-info").should().resideInAnyPackage(patterns(TOP_DOWN));

    @ArchTest
    static final ArchRule THE_CLIENT_IMPORTS_ONLY_COMMON = classes()
            .that().resideInAPackage("apidrive.client..")
            .should().onlyDependOnClassesThat().resideInAnyPackage("apidrive.client..", "apidrive.common.manifest",
                    "apidrive.common.name", "apidrive.common.tree", "apidrive.common.placement",
                    "apidrive.common.wire", "apidrive.common.net", "apidrive.common.problem", "apidrive.common.job",
                    "apidrive.common.health", "apidrive.common.batch", "apidrive.common.text", "apidrive.common.os",
                    "java..", "javax.crypto..", "javax.net..", "javax.xml.stream..", "picocli..",
                    "tools.jackson..");

    /** The launcher runs with few libraries; the classes of a node are loaded later, from the WAR. */
    @ArchTest
    static final ArchRule THE_LAUNCHER_IMPORTS_LITTLE_OF_A_NODE = noClasses()
            .that().resideInAnyPackage("apidrive.app.launch", "apidrive.app.jetty")
            .should().dependOnClassesThat(resideInAPackage("apidrive..")
                    .and(not(resideInAnyPackage("apidrive.app.*", "apidrive.backup..", "apidrive.postgres..",
                            "apidrive.client..", "apidrive.common..")))
                    .or(resideInAPackage("apidrive.common.sql"))
                    .and(not(belongToAnyOf(AdminAccess.class, KeyReplacement.class, DirectoryRestore.class,
                            DirectoryTool.class, RouteTable.class, Route.class))));

    /** Only values of the lower layers may pass, and the guarded HTTP client with which dtfc calls its peers. */
    @ArchTest
    static final ArchRule PROTOCOLS_USE_NO_SERVICE_BELOW_THE_DRIVE = noClasses()
            .that(PROTOCOLS_FOR_FILES)
            .should().dependOnClassesThat(resideInAnyPackage(patterns(List.of("object", "cluster", "chunk")))
                    .and(not(belongToAnyOf(OpenObject.class, RangeReader.class, BlockStream.class, ContentKey.class,
                            Capacity.class, UploadPreconditions.class, OutgoingHttp.class, PeerAddress.class,
                            PeerFailure.class)))
                    .or(type(Services.class)));

    @ArchTest
    static final ArchRule PROTOCOLS_CHANGE_FILES_ONLY_THROUGH_THE_DRIVE = noClasses()
            .that(PROTOCOLS_FOR_FILES)
            .should().accessTargetWhere(targetOwner(type(Directory.class).or(type(Trash.class))));

    /** These classes check no rights. They are public only for the sub-packages of the directory. */
    @ArchTest
    static final ArchRule ONLY_THE_DIRECTORY_TOUCHES_ITS_ROWS = noClasses()
            .that().resideOutsideOfPackage("apidrive.directory..")
            .should().dependOnClassesThat().belongToAnyOf(Change.class, ChangeTable.class, ContentRows.class,
                    EntryRows.class, FileLookup.class, FileRows.class, LockRows.class, MultipartRows.class,
                    PartRows.class, PathLookup.class, SpaceLock.class, TrashRows.class, VersionRows.class);

    @ArchTest
    static final ArchRule A_NODE_CONVERTS_CASE_IN_LINEAR_TIME = noClasses()
            .that().resideOutsideOfPackage("apidrive.client..")
            .and().doNotBelongToAnyOf(LowerCase.class, UpperCase.class)
            .should().accessTargetWhere(DescribedPredicate.describe("it is String.toLowerCase or toUpperCase",
                    access -> access.getTarget().getFullName().matches("java.lang.String.to(Lower|Upper)Case.*")));

    @ArchTest
    static void no_package_uses_one_above_it(JavaClasses classes) {
        for (int level = 1; level < TOP_DOWN.size(); level++) {
            noClasses().that().resideInAnyPackage(patterns(TOP_DOWN.subList(level, TOP_DOWN.size())))
                    .should().dependOnClassesThat().resideInAnyPackage(patterns(TOP_DOWN.subList(0, level)))
                    .check(classes);
        }
    }

    /** The class files do not show the use of a constant, because the compiler copies its value. */
    @Test
    void no_source_file_imports_a_package_above_its_own() throws IOException {
        List<String> upward = new ArrayList<>();
        for (Path file : javaFiles(MAIN)) {
            int own = level(MAIN.relativize(file).toString().replace(File.separatorChar, '.'));
            IMPORT.matcher(Files.readString(file)).results().filter(found -> level(found.group(1)) < own)
                    .forEach(found -> upward.add(file + ": " + found.group()));
        }

        assertThat(upward).isEmpty();
    }

    @Test
    void no_package_has_more_than_thirty_files() throws IOException {
        Map<Path, Long> sizes = javaFiles(Path.of("src")).stream()
                .collect(Collectors.groupingBy(Path::getParent, Collectors.counting()));

        assertThat(sizes.entrySet()).filteredOn(folder -> folder.getValue() > MAX_FILES).isEmpty();
    }

    /** Only {@link Problem} is exempt: it creates the exception that names it. */
    @ArchTest
    static void no_two_files_refer_to_each_other(JavaClasses classes) {
        Set<List<String>> uses = classes.stream().filter(user -> !user.isEquivalentTo(Problem.class))
                .flatMap(user -> user.getDirectDependenciesFromSelf().stream())
                .map(use -> List.of(file(use.getOriginClass()), file(use.getTargetClass())))
                .filter(use -> !use.get(0).equals(use.get(1))).collect(Collectors.toSet());

        assertThat(uses.stream().filter(use -> uses.contains(List.of(use.get(1), use.get(0))))).isEmpty();
    }

    /** Returns the place of a class in {@link #TOP_DOWN}; -1 for a description of several of these packages. */
    private static int level(String name) {
        return IntStream.range(0, TOP_DOWN.size()).filter(level -> name.startsWith(TOP_DOWN.get(level) + "."))
                .findFirst().orElse(-1);
    }

    private static List<Path> javaFiles(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static String file(JavaClass type) {
        return type.getBaseComponentType().getName().split("\\$")[0];
    }

    private static String[] patterns(List<String> packages) {
        return packages.stream().map(name -> "apidrive." + name + "..").toArray(String[]::new);
    }
}
