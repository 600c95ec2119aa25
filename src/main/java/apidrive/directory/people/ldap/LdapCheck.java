package apidrive.directory.people.ldap;

import static apidrive.directory.people.provider.CheckStep.failed;
import static apidrive.directory.people.provider.CheckStep.passed;
import static apidrive.directory.people.provider.CheckStep.warning;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.wire.LimitedSocket;
import apidrive.directory.people.provider.CheckStep;
import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.GroupRules;

/** One test of settings. It takes the steps of a sign-in one by one, and stops at the first that fails. */
final class LdapCheck implements AutoCloseable {
    private static final int MAX_LISTED = 10;  // names in a sentence

    /** Runs an attempt with the password of a name under the throttle. The attempt returns the server's refusal. */
    interface Throttle extends BiFunction<String, Supplier<Optional<String>>, Optional<String>> {
    }

    /** The steps of a test, and the groups that it has found. */
    record Result(List<CheckStep> steps, Set<Group> groups) {
    }

    private final LdapProvider provider;
    private final LdapSettings settings;
    private final GroupRules rules;
    private final Throttle throttle;
    private final Instant now;
    private final List<CheckStep> steps = new ArrayList<>();
    private final Set<Group> listed = new HashSet<>();
    private LimitedSocket socket;
    private LdapServer server;

    LdapCheck(LdapProvider provider, Throttle throttle, Instant now) {
        this.provider = provider;
        this.settings = provider.settings();
        this.rules = provider.stored().groups();
        this.throttle = throttle;
        this.now = now;
    }

    /** Runs the test; with a name also for that person, and with a password also the person's bind. */
    Result run(Optional<String> name, Optional<String> password) {
        step("Address", this::address);
        step("TLS", this::tls);
        step("Bind", this::bind);
        step("Base", this::base);
        step("People", this::people);
        step("Groups", this::groups);
        name.ifPresent(typed -> step("Sign-in", step -> signIn(step, typed, password)));
        return new Result(steps, listed);
    }

    private void step(String name, Function<String, CheckStep> work) {
        try {
            if (CheckStep.havePassed(steps)) {
                steps.add(work.apply(name));
            }
        } catch (LdapFailure e) {
            steps.add(failed(name, e.getMessage()));
        }
    }

    private CheckStep address(String step) {
        socket = Transport.connect(settings.address, LdapServer.TIMEOUT);
        return passed(step, "The host " + settings.address.host() + " answers on port " + settings.address.port()
                + ".");
    }

    private CheckStep tls(String step) {
        Transport.close(Transport.secure(socket, settings.address));
        return passed(step, settings.address.isPlain() ? "Not needed: the server is on this machine."
                : (settings.address.isLdaps() ? "The" : "StartTLS works. The") + " certificate is valid for "
                        + settings.address.host() + ".");
    }

    private CheckStep bind(String step) {
        Optional<String> refusal = throttle.apply(settings.bindDn, () -> {
            try {
                server = provider.connect();
                return Optional.empty();
            } catch (LdapFailure e) {
                if (e.getCause() instanceof LdapConnection.Refused) {
                    return Optional.of(e.getMessage());
                }
                throw e;
            }
        });
        return refusal.map(reason -> failed(step, reason))
                .orElse(passed(step, "The server accepts " + settings.bindDn + "."));
    }

    private CheckStep base(String step) {
        return Stream.of(settings.base, settings.groupBase).distinct().filter(dn -> !server.hasEntry(dn)).findFirst()
                .map(dn -> failed(step, "The server has no entry " + dn + ", or hides it from the bind DN."))
                .orElse(passed(step, "The entry " + settings.base + " exists."));
    }

    private CheckStep people(String step) {
        Census.People people = new Census.People(server, settings, now);
        Optional<String> doubt = people.doubt();
        if (doubt.isPresent()) {
            return people.enabled == 0 ? failed(step, doubt.get())
                    : warning(step, doubt.get() + " Until then people can sign in, but no account is disabled.");
        }
        return passed(step, "Found " + count(people.enabled, "person", "people") + "."
                + (people.disabled == 0 ? "" : " Disabled or expired: " + people.disabled + " more.")
                + (people.unusable == 0 ? "" : " Without a name or an id: " + people.unusable + " more."));
    }

    private CheckStep groups(String step) {
        Census.Groups groups = new Census.Groups(server, settings);
        listed.addAll(groups.all);
        List<Group> decisive = Stream.of(rules.required(), rules.administrators()).flatMap(Optional::stream).toList();
        Optional<String> lack = decisive.stream().map(groups::lack).flatMap(Optional::stream).findFirst();
        if (lack.isPresent()) {
            return failed(step, groups.doubt().orElse(lack.get()));
        }
        if (!groups.ambiguous.isEmpty()) {
            String sentence = "Several groups have the same name: " + list(groups.ambiguous)
                    + ". Narrow the base or the filter of groups.";
            return decisive.stream().map(Group::name).anyMatch(groups.ambiguous::contains) ? failed(step, sentence)
                    : warning(step, sentence);
        }
        return groups.doubt().map(doubt -> warning(step, doubt)).orElseGet(() -> passed(step,
                "Found " + count(groups.names.size(), "group", "groups") + ": " + list(groups.names) + "."));
    }

    private CheckStep signIn(String step, String name, Optional<String> password) {
        List<LdapPerson> found = server.findByName(name);
        if (found.size() != 1) {
            return failed(step, (found.isEmpty() ? "No person has" : found.size() + " people have") + " the "
                    + settings.nameAttribute + " or address '" + name + "'.");
        }
        LdapPerson person = found.get(0);
        String dn = person.entry().dn();
        if (!person.isEnabled(now)) {
            return failed(step, "The account " + dn + " is disabled or has expired.");
        }
        Optional<String> refusal =
                password.flatMap(typed -> throttle.apply(name, () -> server.refusal(person, typed)));
        if (refusal.isPresent()) {
            return failed(step, "The server refuses the password of " + dn + ": " + refusal.get());
        }
        Set<Group> groups = server.groupsOf(person);
        if (!rules.admits(groups)) {
            return failed(step,
                    "The account " + dn + " is not in the group '" + rules.required().orElseThrow().name() + "'.");
        }
        return passed(step, "The account " + dn + " can sign in"
                + (rules.appoints(groups) ? " as an administrator" : "") + ". Groups: "
                + (groups.isEmpty() ? "none" : list(Group.names(groups))) + "."
                + (password.isEmpty() ? " The password was not tested." : ""));
    }

    private static String count(int number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }

    /** Returns the first names in alphabetical order, and the number of the others. */
    static String list(Collection<String> names) {
        return names.stream().sorted().limit(MAX_LISTED).collect(Collectors.joining(", "))
                + (names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : "");
    }

    @Override
    public void close() {
        Optional.ofNullable(socket).ifPresent(Transport::close);
        Optional.ofNullable(server).ifPresent(LdapServer::close);
    }
}
