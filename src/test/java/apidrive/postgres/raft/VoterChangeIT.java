package apidrive.postgres.raft;

import static apidrive.postgres.raft.RegisterGroup.awaitText;
import static apidrive.postgres.raft.RegisterGroup.until;
import static apidrive.postgres.raft.RegisterGroup.write;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import io.microraft.model.message.RaftMessage;
import org.junit.jupiter.api.Test;

/** Adds and removes voters. */
class VoterChangeIT extends ThreeRegisters {
    @Test
    void the_group_shrinks_to_one_and_grows_without_its_founder() throws Exception {
        group.setVoters(a, b, c);
        group.setVoters(c);
        until(() -> a.register.current().orElseThrow().voters().equals(List.of(c.voter())));
        a.kill();
        UUID removed = b.register.id();
        b.register.retire();
        assertThat(b.register.id()).isNotEqualTo(removed);
        assertThat(RaftRegister.groupIn(b.folder)).isEmpty();
        write(b, "second");

        RegisterNode d = group.join();
        group.setVoters(b, c, d);
        c.register.stopVoting();

        write(d, "third");
        awaitText("third", b);
    }

    @Test
    void a_voter_with_a_damaged_state_returns_as_another_voter() throws IOException {
        group.setVoters(a, b, c);
        Voter lost = c.voter();
        c.kill();
        Path file = c.folder.resolve("state");
        Files.writeString(file, Files.readString(file).replaceFirst("\n.{4}", "\nAAAA"));
        group.start(c);
        c.register.prepareToVote();
        write(a, "second");
        awaitText("second", c);

        assertThat(c.register.id()).isNotEqualTo(lost.id());
        group.setVoters(a, b, c);
        b.kill();
        write(c, "third");
    }

    @Test
    void a_message_for_an_earlier_voter_id_is_dropped() {
        Voter earlier = c.voter();
        c.register.retire();
        c.register.prepareToVote();

        requestVote(earlier, 9);
        requestVote(c.voter(), 7);

        until(() -> SavedState.read(c.folder).orElseThrow().term() > 0);
        assertThat(SavedState.read(c.folder).orElseThrow().term()).isEqualTo(7);
    }

    @Test
    void a_silent_new_voter_costs_no_majority_and_counts_after_its_restart() {
        b.register.prepareToVote();
        Voter added = b.voter();
        b.kill();

        for (String text : List.of("second", "third", "fourth")) {
            group.proposeVoters(List.of(a.voter(), added));
            write(a, text);
        }
        assertThat(a.register.current().orElseThrow().voters()).containsExactly(a.voter());
        group.start(b);
        until(() -> RaftRegister.lastSaved(b.folder).isPresent());
        b.kill();
        group.start(b);

        group.setVoters(a, b);
        assertThat(b.voter()).isEqualTo(added);
        write(b, "fifth");
    }

    @Test
    void a_removed_voter_can_return_with_its_old_state() {
        group.setVoters(a, b, c);
        group.setVoters(a, b);
        group.setVoters(a, b, c);

        b.kill();
        write(c, "second");
    }

    @Test
    void a_change_for_another_version_is_ignored() {
        group.setVoters(a, b);
        write(a, "second");

        a.register.changeVoters(1, Set.of(a.register.id()), List.of());
        write(a, "third");

        assertThat(a.register.current().orElseThrow().voters()).hasSize(2);
    }

    @Test
    void a_fourth_voter_is_not_promoted() throws Exception {
        group.setVoters(a, b, c);
        RegisterNode d = group.join();
        d.register.prepareToVote();
        List<Voter> four = List.of(a.voter(), b.voter(), c.voter(), d.voter());
        until(() -> {
            group.proposeVoters(four);
            return RaftRegister.lastSaved(d.folder).isPresent();
        });

        for (String text : List.of("second", "third", "fourth")) {
            group.proposeVoters(four);
            write(a, text);
        }

        assertThat(a.register.current().orElseThrow().voters()).hasSize(3);
    }

    private void requestVote(Voter receiver, int term) {
        Outbox outbox = new Outbox(new SealedCalls(group.id, b.id(), b.client, RegisterGroup.KEY), Map::of);
        RaftMessage request = LogCodec.MODELS.createVoteRequestBuilder().setGroupId(group.id)
                .setSender(new Endpoint(b.voter())).setTerm(term).build();
        until(() -> outbox.sendNow(receiver, request).handle((answer, failure) -> failure == null).join());
    }
}
