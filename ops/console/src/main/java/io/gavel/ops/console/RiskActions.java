package io.gavel.ops.console;

import io.gavel.client.AccountSummary;
import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.RiskLimit;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.http.ApiException;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.Party;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.action.WorthLimits;
import io.gavel.ops.cli.AdminReports;
import io.gavel.ops.console.Action.Plan;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.LimitType;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;

import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** What bounds or stops somebody's trading. */
final class RiskActions
{
    // A kill must not wait for a count of millions of orders.
    private static final int COUNT_SECONDS = 2;
    private static final int COUNTED_ACCOUNTS_MAX = 16;

    /** A kill switch as it stands. The market's has no list of accounts. */
    private record Switch(Party party, String name, boolean isEngaged, List<Long> accounts)
    {
        static Switch of(final Call call)
        {
            final GavelClient client = call.client();
            final Scope scope = call.choice("scope", Scope.class);
            if (scope == Scope.MARKET)
            {
                return new Switch(
                    Party.MARKET, "the market", Call.await(client.tradingStates()).isMarketKilled(), null);
            }
            if (scope == Scope.ACCOUNT)
            {
                final long id = accountId(call);
                return new Switch(
                    Party.account(id), "account " + id, Call.await(client.account(id)).isKilled(), List.of(id));
            }
            final Participant owner = participant(call);
            return new Switch(Party.of(owner), owner.name(), owner.isKilled(), accountsOf(client, owner));
        }

        String openOrders(final Call call)
        {
            final GavelClient client = call.client();
            if (accounts == null || accounts.size() > COUNTED_ACCOUNTS_MAX || !call.outOfReach().isEmpty())
            {
                return "It reaches " + (accounts == null ? "all" : accounts.size()) + " accounts.";
            }
            return "Accounts: " + accounts.size() + ". Open orders: " + accounts.stream()
                .map(id -> client.openOrders(id).thenApply(List::size))
                .reduce(CompletableFuture.completedFuture(0), (sum, next) -> sum.thenCombine(next, Integer::sum))
                .thenApply(Object::toString).completeOnTimeout("not counted in time", COUNT_SECONDS, TimeUnit.SECONDS)
                .join() + ".";
        }
    }

    private RiskActions()
    {
    }

    static List<Action> all()
    {
        return List.of(
            new Action("kill", "Kill", Role.RISK_OFFICER, List.of(), RiskActions::kill),
            new Action("release", "Release", Role.RISK_OFFICER, List.of(), RiskActions::release),
            new Action("account-status", "Set the status", Role.RISK_OFFICER,
                List.of(Field.choice("status", "Status", (Object[])AccountStatus.values())), RiskActions::status),
            new Action("limit", "Set a limit", Role.RISK_OFFICER, List.of(Field.choice("type", "Limit",
                EnumSet.range(LimitType.MAX_ORDER_LOTS, LimitType.MAX_OPEN_ORDERS).toArray()),
                Field.text("symbol", "Instrument", "empty for each"),
                Field.text("asset", "Currency", "of a notional for each instrument, such as USD"),
                Field.text("value", "Lots, orders or money", "empty to clear the limit")), RiskActions::limit),
            new Action("worth-limit", "Set a worth limit", Role.RISK_OFFICER, List.of(
                Field.choice("type", "Limit", (Object[])WorthType.values()),
                Field.text("account", "Account", "empty for all accounts together"),
                Field.text("asset", "Quote asset", "such as USD"),
                Field.text("value", "Amount", "empty to clear the limit")), RiskActions::worthLimit),
            new Action("revoke-key", "Revoke a key", Role.OPERATOR, List.of(), RiskActions::revokeKey));
    }

    /** The one whom the call names, asked anew. */
    static Participant participant(final Call call)
    {
        return participant(call, "participant");
    }

    static Participant participant(final Call call, final String argument)
    {
        final String name = call.text(argument);
        return Call.await(call.client().directory().participant(name))
            .orElseThrow(() -> new ApiException(404, "UNKNOWN_PARTICIPANT", "nobody is named " + name));
    }

    static List<Long> accountsOf(final GavelClient client, final Participant owner)
    {
        return Call.await(client.directory().accountsOf(owner.participantId())).stream()
            .map(AccountSummary::accountId).toList();
    }

    private static long accountId(final Call call)
    {
        return call.number("account", 1, Integer.MAX_VALUE);
    }

    private static Plan kill(final Call call)
    {
        final Switch target = Switch.of(call.urgent().onAny());
        return call.plan(RiskChanges.kill(target.party), "kill " + target.name,
            outcome -> call.verifiedOnEach(shard -> Switch.of(shard).isEngaged, outcome) + " " +
            target.openOrders(call),
            target.openOrders(call));
    }

    private static Plan release(final Call call)
    {
        final Switch target = Switch.of(call.urgent().onAny());
        return call.plan(RiskChanges.release(target.party), "release " + target.name,
            outcome -> call.verifiedOnEach(shard -> !Switch.of(shard).isEngaged, outcome), target.openOrders(call));
    }

    private static Plan status(final Call call)
    {
        final long id = accountId(call);
        final AccountStatus status = call.choice("status", AccountStatus.class);
        return call.plan(RiskChanges.accountStatus(id, status), "account " + id,
            outcome -> Call.verified(Call.await(call.client().account(id)).status() == status, outcome),
            "It is " + Call.await(call.client().account(id)).status() + " now.");
    }

    private static Plan limit(final Call call)
    {
        final Participant owner = participant(call);
        final LimitType type = call.choice("type", LimitType.class);
        final BigDecimal value = call.has("value") ? call.decimal("value") : null;
        final String symbol = call.has("symbol") ? call.text("symbol") : null;
        final String asset = call.has("asset") ? call.text("asset") : null;
        final Change change = RiskChanges.limit(Party.of(owner), type, symbol, asset, value, 0);
        final long counted = RiskChanges.counted(call.client(), type, symbol, asset, value);
        return call.plan(change, null, outcome -> Call.verified(
            counted == Call.await(call.client().limits(Scope.PARTICIPANT, owner.participantId())).stream()
                .filter(each -> each.type() == type && Objects.equals(each.symbol(), symbol))
                .filter(each -> asset == null || asset.equals(each.asset()))
                .mapToLong(RiskLimit::value).findAny().orElse(RiskLimit.NONE), outcome));
    }

    private static Plan worthLimit(final Call call) throws InterruptedException
    {
        final Participant owner = participant(call);
        final boolean isOfAccount = call.has("account");
        final long id = isOfAccount ? call.accountId("account") : owner.participantId();
        ApiException.check(!isOfAccount || accountsOf(call.client(), owner).contains(id),
            "account " + id + " is not one of " + owner.name());
        final Party party = isOfAccount ? Party.account(id) : Party.of(owner);
        final BigDecimal value = call.has("value") ? call.decimal("value") : null;
        final WorthLimit key =
            new WorthLimit(party.scope(), id, call.choice("type", WorthType.class), call.text("asset"), null);
        WorthLimits.check(call.client(), key.type(), key.asset(), value);
        return call.plan(WorthLimits.change(party, key.type(), key.asset(), value), null, outcome -> Call.verified(
            Call.await(call.client().worthLimits(owner.participantId())).stream().map(WorthUse::limit)
                .filter(each -> each.cleared().equals(key)).findAny()
                .map(now -> value != null && value.compareTo(now.amount()) == 0).orElse(value == null), outcome));
    }

    private static Plan revokeKey(final Call call)
    {
        final String keyId = call.text("key");
        if (!hasKey(call, keyId))
        {
            throw new ApiException(404, "UNKNOWN_KEY", "the venue has no key " + keyId);
        }
        return new Plan("The key " + keyId + " will be revoked for good.",
            List.of("Its requests are refused, and its streams are closed."), "revoke", () ->
        {
            final var answer = call.operator().revokeApiKey(keyId);
            call.done(answer);
            AdminReports.doneEverywhere(answer);
            return Call.verified(!hasKey(call, keyId), "The key " + keyId + " is revoked.");
        });
    }

    private static boolean hasKey(final Call call, final String keyId)
    {
        return Call.await(call.client().apiKey(keyId)).isPresent();
    }
}
