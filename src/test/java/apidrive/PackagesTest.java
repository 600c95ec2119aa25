package apidrive;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

import apidrive.sql.EmbeddedDatabase;
import apidrive.sql.Tenant;

/** A package imports those below it, never one above. */
@AnalyzeClasses(packages = "apidrive", importOptions = ImportOption.DoNotIncludeTests.class)
class PackagesTest {
    @ArchTest
    static final ArchRule IMPORTS_POINT_DOWN = layeredArchitecture()
            .consideringOnlyDependenciesInAnyPackage("apidrive..")
            .layer("launch").definedBy("apidrive.launch..")
            .layer("node").definedBy("apidrive")
            .layer("admin").definedBy("apidrive.admin..")
            .layer("api").definedBy("apidrive.api..")
            .layer("drive").definedBy("apidrive.drive..")
            .layer("directory").definedBy("apidrive.directory..")
            .layer("store").definedBy("apidrive.store..")
            .layer("object").definedBy("apidrive.object..")
            .layer("replication").definedBy("apidrive.replication..")
            .layer("peer").definedBy("apidrive.peer..")
            .layer("chunk").definedBy("apidrive.chunk..")
            .layer("access").definedBy("apidrive.access..")
            .layer("client").definedBy("apidrive.client..")
            .layer("manifest").definedBy("apidrive.manifest..")
            .layer("placement").definedBy("apidrive.placement..")
            .layer("batch").definedBy("apidrive.batch..")
            .layer("fsck").definedBy("apidrive.fsck..")
            .layer("wire").definedBy("apidrive.wire..")
            .layer("problem").definedBy("apidrive.problem..")
            .layer("job").definedBy("apidrive.job..")
            .layer("sql").definedBy("apidrive.sql..")
            .layer("config").definedBy("apidrive.config..")
            .layer("net").definedBy("apidrive.net..")
            .whereLayer("launch").mayNotBeAccessedByAnyLayer()
            .whereLayer("node").mayOnlyBeAccessedByLayers("launch")
            .whereLayer("admin").mayOnlyBeAccessedByLayers("node")
            .whereLayer("api").mayOnlyBeAccessedByLayers("node", "admin")
            .whereLayer("drive").mayOnlyBeAccessedByLayers("node", "api")
            .whereLayer("directory").mayOnlyBeAccessedByLayers("node", "admin", "api", "drive")
            .whereLayer("store").mayOnlyBeAccessedByLayers("node", "admin", "api", "drive", "directory")
            .whereLayer("object").mayOnlyBeAccessedByLayers("node", "admin", "api", "drive", "directory")
            .whereLayer("replication")
            .mayOnlyBeAccessedByLayers("node", "admin", "api", "drive", "directory", "store", "object")
            .whereLayer("peer")
            .mayOnlyBeAccessedByLayers("node", "admin", "api", "directory", "store", "object", "replication")
            .whereLayer("chunk")
            .mayOnlyBeAccessedByLayers("node", "admin", "api", "directory", "store", "object", "replication")
            .whereLayer("access").mayOnlyBeAccessedByLayers("node", "admin", "api", "directory", "chunk")
            .whereLayer("client").mayOnlyBeAccessedByLayers("launch")
            .whereLayer("manifest").mayOnlyBeAccessedByLayers("admin", "api", "client", "drive", "directory", "object",
                    "replication", "chunk")
            .whereLayer("placement")
            .mayOnlyBeAccessedByLayers("node", "admin", "api", "object", "replication", "peer", "client")
            .whereLayer("wire").mayOnlyBeAccessedByLayers("node", "admin", "api", "drive", "directory", "store",
                    "object", "replication", "peer", "chunk", "access", "client", "manifest", "placement", "fsck");

    @ArchTest
    static final ArchRule THE_LOWEST_IMPORT_NONE_OF_OURS = noClasses()
            .that().resideInAnyPackage("apidrive.problem..", "apidrive.job..", "apidrive.sql..", "apidrive.config..",
                    "apidrive.net..")
            .should().dependOnClassesThat(
                    com.tngtech.archunit.base.DescribedPredicate.describe("are ours but elsewhere",
                    other -> other.getPackageName().startsWith("apidrive")
                            && !other.getPackageName().matches("apidrive\\.(problem|job|sql|config|net)")));

    @ArchTest
    static final ArchRule THE_CLIENT_IMPORTS_MANIFEST_PLACEMENT_WIRE_NET_AND_PROBLEM_ONLY = classes()
            .that().resideInAPackage("apidrive.client..")
            .should().onlyDependOnClassesThat().resideInAnyPackage("apidrive.client..", "apidrive.manifest..",
                    "apidrive.placement..", "apidrive.wire..", "apidrive.net..", "apidrive.problem..", "java..",
                    "javax.crypto..", "javax.net..", "javax.xml.stream..", "picocli..", "com.fasterxml.jackson..");

    @ArchTest
    static final ArchRule THE_LAUNCHER_IMPORTS_LITTLE_OF_A_NODE = noClasses()
            .that().resideInAPackage("apidrive.launch..")
            .should().dependOnClassesThat(resideInAnyPackage("apidrive", "apidrive.admin..", "apidrive.api..",
                    "apidrive.replication..", "apidrive.peer..", "apidrive.chunk..", "apidrive.access..",
                    "apidrive.sql..")
                    .and(not(type(AdminAccess.class))).and(not(type(EmbeddedDatabase.class)))
                    .and(not(type(Tenant.class)))
                    .and(not(type(DirectoryRestore.class))));
}
