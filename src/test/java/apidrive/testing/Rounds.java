package apidrive.testing;

/**
 * How much work tests do, such as rounds of random input: a little, or much with the system property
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
