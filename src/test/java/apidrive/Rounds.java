package apidrive;

/**
 * How often tests with random input repeat. {@code mvn verify} repeats them a few times; {@code .ci/run} sets the
 * system property {@code apidrive-test.thorough=true} and repeats them many times.
 */
public final class Rounds {
    private static final boolean IS_THOROUGH = Boolean.getBoolean("apidrive-test.thorough");

    private Rounds() {
    }

    public static int of(int few, int many) {
        return IS_THOROUGH ? many : few;
    }
}
