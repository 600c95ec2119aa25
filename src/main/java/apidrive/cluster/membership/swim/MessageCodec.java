package apidrive.cluster.membership.swim;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayList;
import java.util.List;

import apidrive.cluster.membership.member.Announcement;
import apidrive.cluster.membership.member.LoadReport;
import apidrive.cluster.membership.member.Packer;
import apidrive.cluster.membership.member.Unpacker;
import apidrive.common.wire.NodeId;

/** The binary form of {@link Message}: a format byte, a kind byte, the fields in order, then the rumours. */
public final class MessageCodec {
    /** The size of the smallest rumour: one without an announcement and with a one-byte sequence. */
    static final int SMALLEST_RUMOUR = 1 + NodeId.BYTES + 1 + NodeId.BYTES;
    private static final int FORMAT = 1;
    private static final int PING = 1;
    private static final int ACK = 2;
    private static final int PING_REQUEST = 3;
    private static final int NACK = 4;
    private static final int ANNOUNCED = 1;
    private static final int SUSPECTED = 2;
    private static final int DIED = 3;
    private static final int MAX_RUMOURS = Message.MAX_BYTES / SMALLEST_RUMOUR;
    private static final int MAX_MILLIS = 600_000;

    private MessageCodec() {
    }

    public static byte[] encode(Message message) {
        Packer out = new Packer(128).put8(FORMAT);
        switch (message) {
            case Message.Ping ping -> out.put8(PING).putId(ping.from()).putCount(ping.sequence()).putId(ping.to())
                    .putCount(ping.known());
            case Message.Ack ack -> out.put8(ACK).putId(ack.from()).putCount(ack.sequence())
                    .putCount(ack.loadReport().slotsUsed())
                    .put32(Float.floatToIntBits(ack.loadReport().load()))
                    .put32(Float.floatToIntBits(ack.loadReport().lacking()))
                    .put8(ack.loadReport().isLowOnSpace() ? 1 : 0);
            case Message.PingRequest request -> out.put8(PING_REQUEST).putId(request.from()).putId(request.target())
                    .putCount(request.known()).putCount(request.millis());
            case Message.Nack nack -> out.put8(NACK).putId(nack.from()).putId(nack.target());
        }
        out.putCount(message.rumours().size());
        message.rumours().forEach(rumour -> encode(rumour, out));
        return out.toBytes();
    }

    /** Reads an untrusted message; throws MALFORMED. */
    public static Message decode(byte[] bytes) {
        Unpacker in = Unpacker.bounded(bytes, Message.MAX_BYTES);
        if (in.get8() != FORMAT) {
            throw MALFORMED.because("the message does not have format " + FORMAT);
        }
        return switch (in.get8()) {
            case PING -> new Message.Ping(in.getId(), in.getCount(), in.getId(), in.getCount(), rumours(in));
            case ACK -> new Message.Ack(in.getId(), in.getCount(), new LoadReport(in.getCount(),
                    Float.intBitsToFloat(in.get32()), Float.intBitsToFloat(in.get32()), in.get8() == 1), rumours(in));
            case PING_REQUEST -> new Message.PingRequest(in.getId(), in.getId(), in.getCount(),
                    in.getCount(MAX_MILLIS), rumours(in));
            case NACK -> new Message.Nack(in.getId(), in.getId(), rumours(in));
            default -> throw MALFORMED.because("unknown kind of message");
        };
    }

    /** The encoded size of a rumour in bytes. */
    static int size(Rumour rumour) {
        if (rumour instanceof Rumour.Announced announced) {
            int length = announced.announcement().packed().length;
            return 1 + Packer.countBytes(length) + length;
        }
        return SMALLEST_RUMOUR - 1 + Packer.countBytes(rumour.sequence());
    }

    private static void encode(Rumour rumour, Packer out) {
        switch (rumour) {
            case Rumour.Announced(Announcement announcement) -> out.put8(ANNOUNCED).putBytes(announcement.packed());
            case Rumour.Suspected(NodeId about, long sequence, NodeId by) ->
                    out.put8(SUSPECTED).putId(about).putCount(sequence).putId(by);
            case Rumour.Died(NodeId about, long sequence, NodeId by) ->
                    out.put8(DIED).putId(about).putCount(sequence).putId(by);
        }
    }

    private static List<Rumour> rumours(Unpacker in) {
        int count = in.getCount(MAX_RUMOURS);
        List<Rumour> rumours = new ArrayList<>(Math.min(count, 64));
        for (int i = 0; i < count; i++) {
            rumours.add(switch (in.get8()) {
                case ANNOUNCED -> new Rumour.Announced(Announcement.of(in.getBytes(Announcement.MAX_BYTES)));
                case SUSPECTED -> new Rumour.Suspected(in.getId(), in.getCount(), in.getId());
                case DIED -> new Rumour.Died(in.getId(), in.getCount(), in.getId());
                default -> throw MALFORMED.because("unknown kind of rumour");
            });
        }
        return rumours;
    }
}
