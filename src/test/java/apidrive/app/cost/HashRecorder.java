package apidrive.app.cost;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.util.List;

/** As the first security provider, tells the {@link Recording} how many bytes each hash function reads. */
final class HashRecorder extends Provider {
    static final String NAME = "HashRecorder";

    private static final long serialVersionUID = 1;

    HashRecorder() {
        super(NAME, "1", "counts hashed bytes");
        for (String algorithm : List.of("MD5", "SHA-1", "SHA-256", "SHA-512")) {
            putService(new Service(this, "MessageDigest", algorithm, CountingDigest.class.getName(), null, null) {
                @Override
                public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                    return new CountingDigest(MessageDigest.getInstance(algorithm, Security.getProvider("SUN")));
                }
            });
        }
    }

    private static final class CountingDigest extends MessageDigest implements Cloneable {
        private final MessageDigest digest;

        CountingDigest(MessageDigest digest) {
            super(digest.getAlgorithm());
            this.digest = digest;
        }

        @Override
        protected void engineUpdate(byte input) {
            engineUpdate(new byte[] {input}, 0, 1);
        }

        @Override
        protected void engineUpdate(byte[] input, int offset, int length) {
            Recording.addHashed(getAlgorithm(), length);
            digest.update(input, offset, length);
        }

        @Override
        protected byte[] engineDigest() {
            return digest.digest();
        }

        @Override
        protected int engineGetDigestLength() {
            return digest.getDigestLength();
        }

        @Override
        protected void engineReset() {
            digest.reset();
        }

        @Override
        public Object clone() throws CloneNotSupportedException {
            return new CountingDigest((MessageDigest) digest.clone());
        }
    }
}
