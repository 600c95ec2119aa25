package apidrive.cluster.membership.exchange;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.MemberEntry;
import apidrive.cluster.membership.member.ObservedState;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;

/**
 * Encodes a page of member entries compactly. Keys and signatures are incompressible and written raw; the rest is
 * deflated (RFC 1951). Sequences are mostly small, so they are transposed: the first byte of each, then the second,
 * and so on.
 */
final class MemberPageCodec {
    static final int MAX_ENTRIES = 4_096;
    /** The uncompressed size at which a page is full: half the body limit. */
    static final int FULL_BYTES = ExchangeFormat.MAX_BYTES / 2;
    private static final int MAX_PLAIN_BYTES = 2 * FULL_BYTES;

    private MemberPageCodec() {
    }

    /** The leading entries that fit on one page. */
    static List<MemberEntry> fitting(List<MemberEntry> entries) {
        int bytes = 0;
        int count = 0;
        while (count < Math.min(MAX_ENTRIES, entries.size()) && bytes < FULL_BYTES) {
            bytes += entries.get(count++).announcement().packed().length;
        }
        return entries.subList(0, count);
    }

    static void pack(List<MemberEntry> entries, Packer out) {
        out.putCount(entries.size());
        Packer plain = new Packer(FULL_BYTES);
        for (MemberEntry entry : entries) {
            byte[] packed = entry.announcement().packed();
            out.putRaw(packed, 1, Announcement.PROOF_BYTES);
            plain.put8(packed[0]).put8(entry.observed().ordinal()).putCount(age(entry)).putCount(packed.length);
        }
        for (int at = Announcement.BODY_FROM; at < Announcement.PROFILE_FROM; at++) {
            for (MemberEntry entry : entries) {
                plain.put8(entry.announcement().packed()[at]);
            }
        }
        for (MemberEntry entry : entries) {
            byte[] packed = entry.announcement().packed();
            plain.putRaw(packed, Announcement.PROFILE_FROM, packed.length - Announcement.PROFILE_FROM);
        }
        out.putCount(plain.length()).putBytes(deflate(plain.toBytes()));
    }

    /** Decodes a page; throws MALFORMED. */
    static List<MemberEntry> unpack(Unpacker in) {
        byte[][] packed = new byte[in.getCount(MAX_ENTRIES)][];
        Unpacker proofs = new Unpacker(in.getRaw(packed.length * Announcement.PROOF_BYTES));
        int plainBytes = in.getCount(MAX_PLAIN_BYTES);
        Unpacker plain = new Unpacker(inflate(in.getBytes(ExchangeFormat.MAX_BYTES), plainBytes));
        ObservedState[] observed = new ObservedState[packed.length];
        Duration[] since = new Duration[packed.length];
        for (int i = 0; i < packed.length; i++) {
            int format = plain.get8();
            observed[i] = plain.getOneOf(ObservedState.values());
            since[i] = Duration.ofSeconds(plain.getCount(Integer.MAX_VALUE));
            packed[i] = new byte[Math.max(Announcement.PROFILE_FROM, plain.getCount(Announcement.MAX_BYTES))];
            packed[i][0] = (byte) format;
            proofs.getRaw(packed[i], 1, Announcement.PROOF_BYTES);
        }
        for (int at = Announcement.BODY_FROM; at < Announcement.PROFILE_FROM; at++) {
            for (byte[] announcement : packed) {
                announcement[at] = (byte) plain.get8();
            }
        }
        List<MemberEntry> entries = new ArrayList<>(packed.length);
        for (int i = 0; i < packed.length; i++) {
            plain.getRaw(packed[i], Announcement.PROFILE_FROM, packed[i].length - Announcement.PROFILE_FROM);
            entries.add(new MemberEntry(Announcement.of(packed[i]), observed[i], since[i]));
        }
        return entries;
    }

    /** Seconds since the member died; 0 for other states, whose age peers do not need. */
    private static long age(MemberEntry entry) {
        return entry.observed() == ObservedState.DEAD ? entry.since().toSeconds() : 0;
    }

    private static byte[] deflate(byte[] plain) {
        try (Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, true)) {
            deflater.setInput(plain);
            deflater.finish();
            Packer out = new Packer(plain.length / 4 + 64);
            byte[] buffer = new byte[8_192];
            while (!deflater.finished()) {
                out.putRaw(buffer, 0, deflater.deflate(buffer));
            }
            return out.toBytes();
        }
    }

    /** Inflates exactly {@code plainBytes} bytes, even if the input would expand further. */
    private static byte[] inflate(byte[] deflated, int plainBytes) {
        try (Inflater inflater = new Inflater(true)) {
            inflater.setInput(deflated);
            byte[] plain = new byte[plainBytes];
            int length = 0;
            while (length < plainBytes) {
                int more = inflater.inflate(plain, length, plainBytes - length);
                if (more == 0) {
                    throw MALFORMED.because("the page is truncated");
                }
                length += more;
            }
            return plain;
        } catch (DataFormatException e) {
            throw MALFORMED.because("the page is not valid deflate data", e);
        }
    }
}
