package io.gavel.ops.console;

import io.gavel.client.Account;
import io.gavel.client.DirectoryDesk;
import io.gavel.client.DirectoryPage;
import io.gavel.client.GavelClient;
import io.gavel.client.OpenOrder;
import io.gavel.client.Participant;
import io.gavel.client.ParticipantTerms;
import io.gavel.client.RiskLimit;
import io.gavel.client.WorthUse;
import io.gavel.engine.admin.Permissions;
import io.gavel.http.ApiException;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.action.TermsChanges;
import io.gavel.ops.action.WorthLimits;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.venue.Roles;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Participants, and one of them with all that is his. */
final class ParticipantsView implements View
{
    private static final int ROWS = 100;
    // No index finds a part of a name, so that search reads the members.
    private static final int SEARCHED_MEMBERS = 1_000;

    private final SignUpActions signUps;

    ParticipantsView(final SignUpActions signUps)
    {
        this.signUps = signUps;
    }

    @Override
    public String title()
    {
        return "Participants";
    }

    @Override
    public List<Action> actions()
    {
        return Stream.of(RiskActions.all(), ParticipantActions.all(), DebtActions.all(), signUps.all(),
            FixSessionActions.all()).flatMap(List::stream).toList();
    }

    @Override
    public Page page(final Call call)
    {
        if (call.has("participant"))
        {
            return participant(call, RiskActions.participant(call));
        }
        if (call.has(FixSessionsPanel.AFTER))
        {
            return FixSessionsPanel.ofAll(call);
        }
        final String text = call.has("text") ? call.text("text") : null;
        final long after = call.has("after") ? call.number("after", 0, Integer.MAX_VALUE) : DirectoryPage.NO_CURSOR;
        final DirectoryDesk directory = call.client().directory();
        final List<Participant> listed = DirectoryPage.stream(after,
            cursor -> Call.await(text == null ? directory.participants(cursor) : directory.participants(text, cursor)))
            .limit(ROWS + 1).toList();
        final Page page = new Page(title(), 5).buttons(Cell.button("Add a trader", "add-trader"),
            Cell.link("FIX sessions", "participants", FixSessionsPanel.AFTER, FixSessionsPanel.FIRST));
        final Page.Panel panel = page.panel("Participants")
            .search(Field.text("text", "Name", "its beginning, or an id"))
            .columns("Name", "#Id", "Role", "Status", "Sessions", "")
            .note("A name leads to its accounts, orders, limits and keys.");
        final Stream<Participant> others = text == null || after >= 0 ? Stream.empty() : otherMatches(directory, text);
        Stream.concat(listed.stream().limit(ROWS), others).distinct().forEach(each ->
            panel.row(Cell.link(each.name(), "participants", "participant", each.name()), each.participantId(),
                each.role(), status(each), sessions(each), killOrRelease(each)));
        if (listed.size() > ROWS)
        {
            panel.buttons(
                Cell.link("Next", "participants", "text", text, "after", listed.get(ROWS - 1).participantId()));
        }
        return page;
    }

    /** Who has the text as an id, and the members who have it further on in their names. */
    private static Stream<Participant> otherMatches(final DirectoryDesk directory, final String text)
    {
        final boolean isId = text.matches("\\d{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE;
        final String part = text.toLowerCase(Locale.ROOT);
        return Stream.concat(isId ? Call.await(directory.participant(Integer.parseInt(text))).stream() : Stream.empty(),
            DirectoryPage.stream(DirectoryPage.NO_CURSOR, cursor -> Call.await(directory.members(cursor)))
            .limit(SEARCHED_MEMBERS).filter(each -> each.name().toLowerCase(Locale.ROOT).indexOf(part) > 0)
            .limit(ROWS));
    }

    private static boolean hasFactor(final GavelClient client, final Participant participant)
    {
        return Permissions.seesAll(participant.role()) &&
            Call.await(client.operator().staff().find(participant.participantId()))
            .filter(logon -> logon.factorId() != 0).isPresent();
    }

    private static Page participant(final Call call, final Participant participant)
    {
        final GavelClient client = call.client();
        final List<Long> accounts = RiskActions.accountsOf(client, participant);
        final Page page = new Page(participant.name(), 10).buttons(killOrRelease(participant),
            Cell.button(participant.isDisabled() ? "Enable" : "Disable",
                participant.isDisabled() ? "enable" : "disable", "participant", participant.name()),
            Cell.button("Change the password", "password", "participant", participant.name()),
            Cell.button("Change the role", "role", "participant", participant.name(), "role", participant.role()),
            Cell.link("Payments", "payments", "participant", participant.name()));
        if (hasFactor(client, participant))
        {
            page.buttons(Cell.button("Reset the second factors", "reset-factor", "participant", participant.name()));
        }
        page.panel("Participant").fact("Status", status(participant)).fact("Id", participant.participantId())
            .fact("Role", participant.role()).fact("Sessions", sessions(participant))
            .fact("Accounts (" + accounts.size() + ")", accounts.stream().limit(ROWS)
                .map(id -> Cell.link(id, "participants", "participant", participant.name(), "account", id)).toList());
        final List<Integer> away = call.outOfReach();
        // The account's switch is needed most while a shard is down.
        final GavelClient reader = away.isEmpty() ? client : client.shard(0);
        if (!away.isEmpty())
        {
            page.banner(Tone.WARN, "Balances, orders and limits are only those on shard 0.",
                List.of("There is no answer from " + ShardCalls.named(away) + "."));
        }
        final List<RiskLimit> limits =
            new ArrayList<>(Call.await(reader.limits(Scope.PARTICIPANT, participant.participantId())));
        if (!accounts.isEmpty())
        {
            final long accountId = call.has("account") ? call.number("account", 1, Long.MAX_VALUE) : accounts.get(0);
            if (!accounts.contains(accountId))
            {
                throw ApiException.invalidParameter("account " + accountId + " is not one of " + participant.name());
            }
            account(page, Call.await(reader.account(accountId)));
            orders(page, accountId, Call.await(reader.openOrders(accountId)));
            limits.addAll(Call.await(reader.limits(Scope.ACCOUNT, accountId)));
        }
        final Page.Panel panel = page.panel("Limits").half().columns("Limit", "Of", "Instrument", "#Value")
            .buttons(Cell.button("Set a limit", "limit", "participant", participant.name()));
        limits.forEach(limit -> panel.row(limit.type(), limit.scope(), Objects.toString(limit.symbol(), "Each"),
            RiskChanges.shown(limit, client)));
        keys(page, call, participant);
        if (participant.role() == Role.TRADER)
        {
            FixSessionsPanel.addTo(page, call, participant);
        }
        worthLimits(page, reader, participant);
        TermsChanges.of(client, participant.participantId()).ifPresent(terms -> terms(page, terms));
        return page;
    }

    private static void terms(final Page page, final ParticipantTerms terms)
    {
        final String required = TermsChanges.words(terms.requiredTerms());
        page.panel("For the audit trail").fact("LEI", terms.lei().isEmpty() ? TermsChanges.NONE : terms.lei())
            .fact("Required terms", required).buttons(
                Cell.button("Set the LEI", "lei", "participant", terms.name(), "lei", terms.lei()),
                Cell.button("Require terms", "required-terms", "participant", terms.name(), "terms", required));
    }

    private static void worthLimits(final Page page, final GavelClient client, final Participant participant)
    {
        final Page.Panel panel = page.panel("Worth limits").columns("Account", "Limit", "Used")
            .buttons(Cell.button("Set a worth limit", "worth-limit", "participant", participant.name()));
        final List<WorthUse> uses = Call.await(client.worthLimits(participant.participantId()));
        uses.stream().sorted(Comparator.comparing(use -> use.limit().scope() == Scope.ACCOUNT)).limit(ROWS)
            .forEach(use -> WorthLimits.rows(use).forEach(row ->
            panel.row(use.limit().scope() == Scope.ACCOUNT ? use.limit().ownerId() : "All", row.get(0), row.get(1))));
        if (uses.size() > ROWS)
        {
            panel.note("These are the first of " + uses.size() + ". ./gavel limit use has all.");
        }
    }

    private static void account(final Page page, final Account account)
    {
        final long id = account.accountId();
        final Page.Panel panel = page.panel("Account " + id).columns("Asset", "#Balance", "#Held", "#Available")
            .empty("It has no balances.").buttons(
                Cell.badge(account.status(), account.status() == AccountStatus.VERIFIED ? Tone.GOOD : Tone.WARN),
                Cell.button("Set the status", "account-status", "account", id, "status", account.status()),
                Cell.button("Book a deposit", "deposit", "account", id));
        if (account.isKilled())
        {
            panel.buttons(Cell.badge("Killed", Tone.BAD),
                Cell.button("Release the account", "release", "scope", Scope.ACCOUNT, "account", id));
        }
        else
        {
            panel.buttons(Cell.button("Kill the account", "kill", "scope", Scope.ACCOUNT, "account", id));
        }
        for (final Account.Balance each : account.balances())
        {
            panel.row(each.asset().symbol(), each.balance(), each.held(), each.available());
            if (each.debt().signum() > 0)
            {
                final String symbol = each.asset().symbol();
                panel.fact("Debt in " + symbol, List.of(Cell.badge(each.debt(), Tone.BAD),
                    Cell.button("Pay", "pay-debt", "account", id, "asset", symbol),
                    Cell.button("Write off", "write-off-debt", "account", id, "asset", symbol)));
            }
        }
    }

    private static void orders(final Page page, final long accountId, final List<OpenOrder> orders)
    {
        final Page.Panel panel = page.panel("Open orders")
            .buttons(Cell.link("All orders of this account", "orders", "account", accountId))
            .columns("Order", "Client's id", "Since (UTC)", "Symbol", "Side", "Type", "#Price", "#Open", "#Holds");
        orders.stream().sorted(Comparator.comparingLong(OpenOrder::entryTimeNs).reversed()).limit(ROWS)
            .forEach(order -> panel.row(Cell.link(order.orderId(), "orders", "id", order.orderId()), order.clOrdId(),
                Instant.EPOCH.plusNanos(order.entryTimeNs()), order.symbol(), order.side(), order.ordType(),
                order.priceTicks() == 0 ? null : order.price(), order.leavesQty(),
                order.exitHeldMinor() == 0 ? List.of(order.held(), order.heldAsset().symbol()) :
                List.of(order.held(), order.heldAsset().symbol(), "and",
                order.exitHeldAsset().toDecimal(order.exitHeldMinor()), order.exitHeldAsset().symbol())));
        if (orders.size() > ROWS)
        {
            panel.note("These are the newest of " + orders.size() + ". ./gavel order list has all.");
        }
    }

    private static void keys(final Page page, final Call call, final Participant participant)
    {
        final Page.Panel panel = page.panel("API keys").half().columns("Key", "Rights", "Expires (UTC)", "From", "");
        if (call.person().role() != Role.OPERATOR)
        {
            panel.empty("Only an operator sees keys.");
            return;
        }
        if (participant.role() == Role.TRADER || Roles.isOutsideSystem(participant.role()))
        {
            panel.buttons(Cell.button("Add a key", "add-key", "participant", participant.name()));
        }
        Call.await(call.client().apiKeysOf(participant.participantId()))
            .forEach(key -> panel.row(key.keyId(), Cell.words(key.rights()) + (key.mayWithdraw() ? ", withdraw" : ""),
                key.expireTimeNs() == 0 ? "Never" : Instant.EPOCH.plusNanos(key.expireTimeNs()),
                key.addresses().isEmpty() ? "Anywhere" : key.addresses(),
                Cell.button("Revoke", "revoke-key", "key", key.keyId())));
    }

    private static Cell status(final Participant participant)
    {
        return participant.isDisabled() ? Cell.badge("Disabled", Tone.BAD) :
            participant.isKilled() ? Cell.badge("Killed", Tone.BAD) : Cell.badge("Active", Tone.GOOD);
    }

    private static String sessions(final Participant participant)
    {
        return participant.connectionIds().isEmpty() ? "None" : "On connection " +
            participant.connectionIds().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    private static Cell killOrRelease(final Participant participant)
    {
        return Cell.button(participant.isKilled() ? "Release" : "Kill", participant.isKilled() ? "release" : "kill",
            "scope", Scope.PARTICIPANT, "participant", participant.name());
    }
}
