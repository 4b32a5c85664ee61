package io.gavel.ops.console;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelException;
import io.gavel.client.Participant;
import io.gavel.client.PaymentPage;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.http.ApiException;
import io.gavel.ops.action.PaymentList;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.ops.watch.Sample;
import io.gavel.ops.watch.Verdict;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Scope;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What needs a person, besides the faults that a {@link Verdict} finds: halts, kill switches, waiting withdrawals,
 * debts and the backup. What the console can't see needs a person too. One object serves one request.
 */
final class Attention
{
    // Of each kind. A last line says that there are more.
    private static final int LINES_MAX = 10;
    private static final int WITHDRAWALS_MAX = 500;
    private static final int FIRST_ANSWER_SECONDS = 3;

    private final Call call;
    // A line is a text, or a list of texts and cells.
    private final List<Object> needs = new ArrayList<>();
    // What is good to know, and needs nobody.
    private final List<Object> notes = new ArrayList<>();
    private boolean isMarketStopped;

    private Attention(final Call call)
    {
        this.call = call;
    }

    /** Asks the venue through the person's session. The backup is null where there is none. */
    static Attention of(final Call call, final Sample venue, final URI backup) throws InterruptedException
    {
        final Attention attention = new Attention(call);
        attention.askVenue(venue);
        attention.backups(venue, backup);
        return attention;
    }

    /** Adds a banner. It says that the venue is healthy only if the verdict does, and nothing needs a person. */
    void addTo(final Page page, final Verdict verdict)
    {
        final boolean hasFault = verdict.level() != Verdict.Level.OK;
        final List<Object> lines = new ArrayList<>(needs);
        lines.addAll(notes);
        if (!hasFault)
        {
            lines.addAll(verdict.reasons());
        }
        if (!needs.isEmpty())
        {
            page.banner(isMarketStopped ? Tone.BAD : Tone.WARN,
                hasFault ? "This needs a person too." : "The venue needs a person.", lines);
        }
        else if (hasFault)
        {
            page.banner(Tone.PLAIN, "Nothing else needs a person.", lines);
        }
        else
        {
            page.banner(Tone.GOOD, verdict.sentence(), lines);
        }
    }

    private void askVenue(final Sample venue) throws InterruptedException
    {
        final boolean isAway = venue.clusters().stream().anyMatch(shard -> shard.leader().isEmpty());
        if (isAway || !call.person().isConnected())
        {
            unknown("the venue, or a part of it, does not answer");
            return;
        }
        try
        {
            // The page is needed most when the venue has just stopped, so it does not wait long for a first answer.
            halts(call.client().tradingStates().copy().orTimeout(FIRST_ANSWER_SECONDS, TimeUnit.SECONDS).join());
            killSwitches(venue);
            withdrawals();
            debts();
            proposals();
        }
        catch (final CompletionException | GavelException | ApiException | CommandFailure e)
        {
            unknown(e.getCause() instanceof TimeoutException ? "the venue does not answer" : Errors.describe(e));
        }
    }

    private void unknown(final String why)
    {
        needs.add("Halts, kill switches, withdrawals and debts could not be checked: " + why + ".");
    }

    private void halts(final TradingStates states)
    {
        isMarketStopped = states.isMarketHalted() || states.isMarketKilled();
        if (states.isMarketHalted())
        {
            needs.add(List.of("The market is halted.", Cell.button("Resume the market", "resume-market")));
        }
        if (states.isMarketKilled())
        {
            needs.add(List.of("The market's kill switch is engaged.",
                Cell.button("Release the market", "release", "scope", Scope.MARKET)));
        }
        final List<String> halted = states.instruments().stream().filter(TradingState::isHalted)
            .map(state -> state.instrument().symbol()).toList();
        halted.stream().limit(LINES_MAX).forEach(symbol -> needs.add(List.of(
            Cell.link(symbol, "markets", "symbol", symbol), "is halted.",
            Cell.button("Resume", "resume", "symbol", symbol))));
        if (halted.size() > LINES_MAX)
        {
            needs.add("In all, " + Units.count(halted.size()) + " instruments are halted.");
        }
    }

    // Each shard has all switches, but for those that were engaged while another was down.
    private void killSwitches(final Sample venue)
    {
        final Set<Integer> participantIds = new TreeSet<>();
        final Set<Long> accountIds = new TreeSet<>();
        int count = 0;
        for (final Sample shard : venue.clusters())
        {
            final JsonNode told = shard.leader().orElseThrow().document().path("killSwitches");
            if (told.isMissingNode())
            {
                needs.add("Kill switches could not be checked: a leader runs an older release.");
                return;
            }
            told.path("participants").forEach(id -> participantIds.add(id.asInt()));
            told.path("accounts").forEach(id -> accountIds.add(id.asLong()));
            count = Math.max(count, told.path("count").asInt());
        }
        participantIds.stream().map(this::name).forEach(name -> needs.add(List.of("The kill switch of",
            Cell.link(name, "participants", "participant", name), "is engaged.",
            Cell.button("Release", "release", "scope", Scope.PARTICIPANT, "participant", name))));
        accountIds.forEach(id -> needs.add(List.of("The kill switch of account " + id + " is engaged.",
            Cell.button("Release", "release", "scope", Scope.ACCOUNT, "account", id))));
        if (count > participantIds.size() + accountIds.size())
        {
            needs.add("In all, " + Units.count(count) + " kill switches of participants and accounts are engaged.");
        }
    }

    private void withdrawals() throws InterruptedException
    {
        final PaymentPage open = PaymentList.read(
            cursor -> Call.limited(call.client().funding().open(PaymentKind.WITHDRAWAL, null, cursor)), 0,
            payment -> true, WITHDRAWALS_MAX);
        count(open, PaymentStatus.AWAITING_APPROVAL, "Withdrawals that await approval", needs);
        count(open, PaymentStatus.REQUESTED, "Withdrawals that nobody has taken yet", needs);
        // A bank may take a day. After that the verdict warns.
        count(open, PaymentStatus.TAKEN, "Withdrawals that are being paid", notes);
        if (open.hasMore())
        {
            needs.add("More withdrawals are open than these " + open.payments().size() + ", which are the oldest.");
        }
    }

    private static void count(
        final PaymentPage open, final PaymentStatus status, final String words, final List<Object> lines)
    {
        final long count = open.payments().stream().filter(payment -> payment.status() == status).count();
        if (count > 0)
        {
            lines.add(List.of(words + ": " + count + ".", Cell.link("Open the payments", "payments")));
        }
    }

    private void proposals()
    {
        final int count = Call.await(call.client().operator().proposals().list()).waiting().size();
        if (count > 0)
        {
            needs.add(List.of("Commands that wait for a second person: " + count + ".",
                Cell.link("Open the proposals", "proposals")));
        }
    }

    private void debts()
    {
        final DirectoryPage<AccountSummary> debtors =
            Call.await(call.client().directory().accountsWithDebts(DirectoryPage.NO_CURSOR));
        debtors.rows().stream().limit(LINES_MAX)
            .forEach(debtor -> debts(Call.await(call.client().account(debtor.accountId()))));
        if (debtors.hasMore() || debtors.rows().size() > LINES_MAX)
        {
            needs.add("More accounts may have debts: ./gavel account debts lists all.");
        }
    }

    private void debts(final Account account)
    {
        final String name = name(account.participantId());
        account.balances().stream().filter(each -> each.debt().signum() > 0).forEach(each -> needs.add(List.of(
            Cell.link(name, "participants", "participant", name, "account", account.accountId()), "owes", each.debt(),
            each.asset().symbol() + " on account " + account.accountId() + ".")));
    }

    private String name(final int participantId)
    {
        return Call.await(call.client().directory().participant(participantId)).map(Participant::name)
            .orElse("#" + participantId);
    }

    private void backups(final Sample venue, final URI backup) throws InterruptedException
    {
        if (backup == null)
        {
            needs.add("The console knows of no backup. Run ./gavel backup, and name it by the console's --backup.");
            return;
        }
        final int shards = venue.clusters().size();
        for (int id = 0; id < shards; id++)
        {
            final String subject = shards == 1 ? "The backup" : "The backup of shard " + id;
            try
            {
                backup(subject, BackupState.read(backup, id));
            }
            catch (final IOException e)
            {
                needs.add(subject + " gives no report, so its age is not known: " + e.getMessage() + ".");
            }
        }
    }

    private void backup(final String subject, final BackupState state)
    {
        final Cell badge = state.badge();
        final String age = state.followedNode() < 0 ? "of unknown age" : Units.span(state.age().toMillis()) + " old";
        final long lagBytes = state.isSilent() ? 0 : state.report().path("lagBytes").asLong();
        final String lag = lagBytes > 0 ? ", and lacks " + Units.bytes(lagBytes) + " of the log" : "";
        (badge.tone() == Tone.GOOD ? notes : needs).add(List.of(subject + " is " + age + lag + ".", badge));
    }
}
