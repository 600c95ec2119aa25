package apidrive.common.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;

import apidrive.common.wire.DesktopProtocol;
import apidrive.common.wire.Digest;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.ECNamedDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyInfoFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.Strings;

/** A private key with its certificate chain, which begins with the server's own certificate. */
public record ServerCertificate(PrivateKey key, List<X509Certificate> chain) {
    private static final byte[] PURPOSE = Strings.toByteArray("apidrive member certificate");
    private static final int SEED_BYTES = 48;  // more than the curve has, so the key has no bias (FIPS 186-5 A.2.1)
    private static final X500Name NAME = new X500Name("CN=API Drive");
    private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");  // RFC 5280 §4.1.2.5
    private static final AlgorithmIdentifier ECDSA = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);

    /**
     * Returns a self-signed P-256 certificate for a host name or IP address. The key depends only on {@code secret},
     * and the same arguments always give the same certificate.
     */
    public static ServerCertificate derive(byte[] secret, String host) throws IOException, GeneralSecurityException {
        ECPrivateKeyParameters key = deriveKey(secret);
        TBSCertificate content = content(key, host);
        byte[] signed = content.getEncoded();
        DSADigestSigner signer =  // RFC 6979: a signature without randomness
                new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
        signer.init(true, key);
        signer.update(signed, 0, signed.length);
        List<X509Certificate> chain = parseChain(new DERSequence(
                new ASN1Encodable[] {content, ECDSA, new DERBitString(signer.generateSignature())}).getEncoded());
        return new ServerCertificate(parseKey(PrivateKeyInfoFactory.createPrivateKeyInfo(key).getEncoded(), chain),
                chain);
    }

    /** The value that members pin. */
    public Digest fingerprint() {
        return DesktopProtocol.fingerprint(chain.get(0).getPublicKey());
    }

    /** The end of the validity of the server's own certificate. */
    public Instant expiresAt() {
        return chain.get(0).getNotAfter().toInstant();
    }

    /** Omits the key. */
    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal().toString();
    }

    private static ECPrivateKeyParameters deriveKey(byte[] secret) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(secret, null, PURPOSE));
        byte[] seed = new byte[SEED_BYTES];
        hkdf.generateBytes(seed, 0, seed.length);
        ECNamedDomainParameters curve = ECNamedDomainParameters.lookup(SECObjectIdentifiers.secp256r1);
        return new ECPrivateKeyParameters(
                new BigInteger(1, seed).mod(curve.getN().subtract(BigInteger.ONE)).add(BigInteger.ONE), curve);
    }

    private static TBSCertificate content(ECPrivateKeyParameters key, String host) throws IOException {
        V3TBSCertificateGenerator content = new V3TBSCertificateGenerator();
        content.setSerialNumber(new ASN1Integer(1));
        content.setSignature(ECDSA);
        content.setIssuer(NAME);
        content.setSubject(NAME);
        content.setStartDate(new Time(Date.from(Instant.EPOCH)));
        content.setEndDate(new Time(Date.from(NO_EXPIRY)));
        content.setSubjectPublicKeyInfo(SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(
                new ECPublicKeyParameters(key.getParameters().getG().multiply(key.getD()), key.getParameters())));
        String literal = host.replaceAll("[\\[\\]]", "");
        GeneralName name = new GeneralName(IPAddress.isValid(literal) ? GeneralName.iPAddress : GeneralName.dNSName,
                literal);
        content.setExtensions(new Extensions(
                new Extension(Extension.subjectAlternativeName, false, new GeneralNames(name).getEncoded())));
        return content.generateTBSCertificate();
    }

    static List<X509Certificate> parseChain(byte[] encoded) throws GeneralSecurityException {
        InputStream in = new ByteArrayInputStream(encoded);
        return CertificateFactory.getInstance("X.509").generateCertificates(in).stream()
                .map(X509Certificate.class::cast).toList();
    }

    static PrivateKey parseKey(byte[] pkcs8, List<X509Certificate> chain) throws GeneralSecurityException {
        return KeyFactory.getInstance(chain.get(0).getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }
}
