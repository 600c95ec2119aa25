package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.common.wire.DesktopFrame.command;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

import apidrive.common.problem.ProblemException;
import apidrive.common.wire.DesktopFrame;
import apidrive.common.wire.DesktopFrame.Status;
import apidrive.common.wire.DesktopProtocol;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;

/** A desktop member as a store. The original protocol has one status for all errors, so further commands find out. */
final class DesktopStore implements ByteStore {
    private static final int MAX_PAGES = 20_000;  // 20 million pieces; ends the list of a member that invents ids
    private static final Pattern KEY = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private final Function<DesktopFrame, Optional<DesktopFrame>> member;

    /** {@code member} sends a command like {@link Desktops#call}. */
    DesktopStore(Function<DesktopFrame, Optional<DesktopFrame>> member) {
        this.member = member;
    }

    @Override
    public void put(UUID key, byte[] data) {
        if (!call(command(DesktopFrame.Type.PUT, key.toString(), data)).isSuccess()) {
            StoreUsage usage = usage();
            boolean isFull = usage.capacity().filter(capacity -> capacity - usage.used() < data.length).isPresent();
            throw isFull ? STORE_FULL.because("the desktop member is full") : failed("write a piece");
        }
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        DesktopFrame reply = call(command(DesktopFrame.Type.GET, key.toString()));
        if (reply.isSuccess()) {
            return Optional.of(reply.data());
        }
        if (reply.status() == Status.MISSING) {
            return Optional.empty();
        }
        throw failed("read a piece");
    }

    @Override
    public void delete(UUID key) {
        // Cloudstrype's client also reports an error for an unknown key.
        if (!call(command(DesktopFrame.Type.DELETE, key.toString())).isSuccess() && get(key).isPresent()) {
            throw failed("delete a piece");
        }
    }

    @Override
    public boolean list(Consumer<List<UUID>> pages) {
        String last = "";
        for (int page = 0; page < MAX_PAGES; page++) {
            DesktopFrame reply = call(command(DesktopFrame.Type.LIST, last));
            if (page == 0 && reply.status() == Status.MISSING) {
                return false;
            }
            List<String> ids = idsAfter(reply, last);
            if (ids.isEmpty()) {
                return true;
            }
            pages.accept(ids.stream().filter(KEY.asMatchPredicate()).map(UUID::fromString).toList());
            last = ids.getLast();
        }
        throw STORE_UNAVAILABLE.because("the desktop member lists too many pieces");
    }

    @Override
    public StoreUsage usage() {
        return usage(call(command(DesktopFrame.Type.STAT, "")));
    }

    /** Reads the reply to STAT. Throws STORE_UNAVAILABLE if it is an error. */
    static StoreUsage usage(DesktopFrame statReply) {
        DesktopProtocol.Stat stat = Optional.of(statReply)
                .filter(DesktopFrame::isSuccess).flatMap(reply -> DesktopProtocol.Stat.parse(reply.data()))
                .orElseThrow(() -> failed("read its folder"));
        long used = Math.max(0, stat.used());  // the count of Cloudstrype's client can become negative
        return new StoreUsage(stat.capacity() < 0 ? Optional.empty() : Optional.of(Math.max(stat.capacity(), used)),
                used);
    }

    private DesktopFrame call(DesktopFrame command) {
        return member.apply(command).orElseThrow(() -> STORE_UNAVAILABLE.because("the computer is not connected"));
    }

    private static List<String> idsAfter(DesktopFrame reply, String last) {
        List<String> ids = DesktopProtocol.readPage(reply.data());
        if (!reply.isSuccess() || ids.size() > DesktopProtocol.IDS_PER_PAGE
                || !ids.stream().allMatch(id -> DesktopProtocol.isId(id) && id.compareTo(last) > 0)) {
            throw failed("list its pieces");
        }
        return ids;
    }

    private static ProblemException failed(String action) {
        return STORE_UNAVAILABLE.because("the desktop member could not " + action);
    }
}
