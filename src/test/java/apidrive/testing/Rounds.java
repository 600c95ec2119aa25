package apidrive.testing;

/**
 * How often tests with random input repeat: a few times, or many times with the system property
 * {@code apidrive-test.thorough=true}.
 */
public final class Rounds {
    private static final boolean IS_THOROUGH = Boolean.getBoolean("apidrive-test.thorough");

    private Rounds() {
    }

    public static int of(int few, int many) {
        return IS_THOROUGH ? many : few;
    }
}
