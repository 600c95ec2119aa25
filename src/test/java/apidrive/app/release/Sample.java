package apidrive.app.release;

import java.io.IOException;
import java.util.List;

/**
 * Data that a release stores, and that every later build must read. Once a release has recorded a sample, its check
 * must keep passing on that data; a new kind of data gets a new sample.
 */
interface Sample {
    /** All samples, in the order in which they are stored and checked. */
    List<Sample> ALL = List.of(new AccountSample(), new FileSample(), new ObjectSample(), new BucketSample(),
            new ProtocolSample(), new EncryptionSample(), new ProviderSample(), new PieceSample(),
            new BackupPlanSample(), new MountSample(), new IncidentSample(), new ImportSample(),
            new BucketPolicySample(), new BrandSample(), new UnfinishedSample());

    void store(SampleDrive drive) throws IOException;

    void check(SampleDrive drive) throws IOException;

    /** The name under which a release has recorded this sample. */
    default String name() {
        return getClass().getSimpleName();
    }
}
