package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

/** The name and the colour of the drive. */
final class BrandSample implements Sample {
    @Override
    public void store(SampleDrive drive) {
        drive.admin().ok("PUT", "brand", "Name", "Example Drive", "Colour", "#224488");
    }

    @Override
    public void check(SampleDrive drive) {
        assertThat(drive.admin().read("brand")).contains("Example Drive", "#224488");
    }
}
