package io.gavel.ops.doctor;

import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.Staff;
import io.gavel.client.StaffLogon;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.HostPlan;
import io.gavel.schema.LogonKind;
import io.gavel.schema.Role;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Asks the venue who may log on, and how. Two-person control comes last, as the other mends are easier without it. */
record GoLivePeople(GavelClient client, List<HostPlan> hosts)
{
    private static final String SAMPLES = "sample traders";
    private static final String FACTORS = "second factors";
    private static final String CONTROL = "two people";
    private static final String WHY = " --why \"going live\"";
    private static final List<String> OF_PROGRAMS = List.of(VenueFile.OPERATOR, StaffLogons.COURIER);
    private static final String ALERT_NOTE = "\nEach staff logon command exempts a logon from second factors. So " +
        "expect a warning of status, and the alert GavelStaffLogonLoosened, for an hour.";
    // With two, one who has lost his password or his factor can't be reset.
    private static final int OPERATORS_MIN = 3;

    static List<Finding> unseen(final String why, final String mend)
    {
        return Stream.of(SAMPLES, FACTORS, CONTROL).map(check -> Finding.unseen(check, why, mend)).toList();
    }

    List<Finding> findings() throws InterruptedException
    {
        final Staff staff = VenueOptions.await(client.operator().staff().list());
        final List<StaffLogon> logons = staff.logons().stream().filter(logon -> !logon.isDisabled()).toList();

        return List.of(samples(), factors(staff.isDemanded(), logons), control());
    }

    private Finding samples() throws InterruptedException
    {
        final List<String> steps = new ArrayList<>();
        for (final String name : HostPlan.SAMPLE_TRADERS)
        {
            final Participant trader = VenueOptions.await(client.directory().participant(name)).orElse(null);
            if (trader == null)
            {
                continue;
            }
            // That also cancels the orders which hold a part of the money.
            if (!trader.isDisabled())
            {
                steps.add("./gavel participant disable " + name + WHY);
            }
            for (final AccountSummary account :
                VenueOptions.await(client.directory().accountsOf(trader.participantId())))
            {
                VenueOptions.await(client.account(account.accountId())).balances().stream()
                    .filter(each -> each.balance().signum() > 0)
                    .forEach(each -> steps.add("./gavel account withdraw " + account.accountId() + " " +
                    each.balance().stripTrailingZeros().toPlainString() + " " + each.asset().symbol() + WHY));
            }
        }
        final String names = String.join(" and ", HostPlan.SAMPLE_TRADERS);

        return steps.isEmpty() ? Finding.ok(SAMPLES, names + " can't log on, and own nothing") :
            new Finding(SAMPLES, Finding.Level.PROBLEM, names + " can log on, or own money that nobody has paid in",
            numbered(steps));
    }

    private Finding factors(final boolean isDemanded, final List<StaffLogon> logons)
    {
        final List<String> steps = new ArrayList<>();
        if (people(logons).filter(logon -> logon.role() == Role.OPERATOR).count() < OPERATORS_MIN)
        {
            steps.add(addOperators());
        }
        final boolean lacksConsole = logons.stream().noneMatch(logon -> logon.kind() == LogonKind.CONSOLE);
        if (lacksConsole)
        {
            steps.addAll(setUpConsole());
        }
        if (logons.stream().noneMatch(logon -> logon.kind() == LogonKind.EMERGENCY))
        {
            steps.add("Add a logon for when the console is down, and lock its password away: " +
                "./gavel participant add sealed --role OPERATOR");
            steps.add("./gavel staff logon sealed EMERGENCY" + WHY);
        }
        logons.stream().filter(logon -> OF_PROGRAMS.contains(logon.name()) && lacksFactor(logon))
            .forEach(logon -> steps.add("The venue's programs log on as " + logon.name() + ": ./gavel staff logon " +
            logon.name() + " SERVICE" + WHY));
        final List<String> unenrolled =
            people(logons).filter(GoLivePeople::lacksFactor).map(StaffLogon::name).toList();
        if (!unenrolled.isEmpty() || people(logons).count() < OPERATORS_MIN)
        {
            steps.add("Have " + (unenrolled.isEmpty() ? "each person" : String.join(", ", unenrolled)) + " log on to " +
                "the console" + consoleAddress() + ", and add a factor under Second factors." +
                (lacksConsole || isDemanded ? "" : " If that link is missing, " + consoleOptions()));
        }
        if (!isDemanded)
        {
            steps.add("./gavel staff demand on" + WHY);
        }
        return steps.isEmpty() ? Finding.ok(FACTORS, "they are demanded, and each person has one or single sign-on") :
            new Finding(FACTORS, Finding.Level.PROBLEM, "not every member of staff has a logon of his own that needs " +
            "more than a password", numbered(steps) + (steps.toString().contains("staff logon") ? ALERT_NOTE : ""));
    }

    private static String addOperators()
    {
        return "Give at least " + OPERATORS_MIN + " people a logon of their own, as it takes two to reset a third: " +
            "./gavel participant add NAME --role OPERATOR (it asks for the password)";
    }

    private List<String> setUpConsole()
    {
        return List.of(
            "In the folder on " + consoleHost() + ", make two secrets unless they exist: (umask 077; set -C; " +
            "openssl rand -hex 16 >secrets/console.password; openssl rand -hex 32 >secrets/factor.key)",
            "With a copy of the first, which you delete afterwards: ./gavel participant add console " +
            "--role MARKET_DATA_READER --new-password-file console.password",
            "./gavel staff logon console CONSOLE" + WHY,
            "Then " + consoleOptions() + ". Only this console will let people in with their factors. While its host " +
            "is down, use the emergency logon at another console, or let the consoles share them as " +
            "docs/operating/second-factor.md says.");
    }

    private String consoleOptions()
    {
        return "add --own-password-file secrets/console.password --factor-key-file secrets/factor.key to the " +
            "console's command in processes.yaml on " + consoleHost() +
            ", and run touch data/processes.reload in that host's folder";
    }

    private String consoleHost()
    {
        return hosts.isEmpty() ? "the console's machine" : hosts.get(0).name();
    }

    private String consoleAddress()
    {
        final URI address = hosts.isEmpty() ? null : hosts.get(0).webServers().get("console");

        return address == null ? "" : " at " + address;
    }

    /** Those whose logon is theirs alone. */
    private static Stream<StaffLogon> people(final List<StaffLogon> logons)
    {
        return logons.stream().filter(logon -> !OF_PROGRAMS.contains(logon.name()))
            .filter(logon -> logon.kind() == LogonKind.PERSON || logon.kind() == LogonKind.PROVIDER);
    }

    private static boolean lacksFactor(final StaffLogon logon)
    {
        return logon.kind() == LogonKind.PERSON && logon.factorId() == 0;
    }

    private Finding control() throws InterruptedException
    {
        if (VenueOptions.await(client.operator().proposals().list()).isControlOn())
        {
            return Finding.ok(CONTROL, "it takes two of them to move money or to give access");
        }
        return new Finding(CONTROL, Finding.Level.PROBLEM, "one operator can pay money out alone", numbered(List.of(
            "Do this last, as most changes then take two people. It also begins by itself when you " +
            "give an asset a custodian: see ./gavel funding set --help",
            "Two operators with second factors click Turn it on and Confirm under Proposals in the console. Or " +
            "each takes a pass from its Command line button as his password, and runs " +
            "./gavel staff two-person on --participant NAME" + WHY)));
    }

    private static String numbered(final List<String> steps)
    {
        return IntStream.range(0, steps.size()).mapToObj(index -> index + 1 + ". " + steps.get(index))
            .collect(Collectors.joining("\n"));
    }
}
