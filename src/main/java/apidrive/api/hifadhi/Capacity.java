package apidrive.api.hifadhi;

/** The bytes that files can have in total, and how many of them are free. */
public record Capacity(long total, long free) {
}
