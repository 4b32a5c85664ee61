package io.gavel.client;

import static io.gavel.client.transport.Message.message;

import io.gavel.schema.*;
import io.gavel.schema.SetWorthLimitEncoder;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import io.gavel.venue.LimitKind;
import io.gavel.venue.Listing;
import java.util.concurrent.CompletableFuture;

/** What an operator or a risk officer may do to bound and stop trading. Fails as {@link GavelOperator} does. */
public final class RiskDesk
{
    private static final int BURST_MAX = 1_000_000;

    private final GavelOperator operator;

    RiskDesk(final GavelOperator operator)
    {
        this.operator = operator;
    }

    /**
     * Sets a limit, or takes it away.
     *
     * @param limit its {@link RiskLimit#cleared()} to take it away.
     */
    public CompletableFuture<AdminReport> setLimit(final RiskLimit limit)
    {
        checkLimit(limit);
        final Listing instrument = limit.symbol() == null ? null : operator.instrument(limit.symbol());
        final Asset asset = limit.asset() == null ? null : operator.asset(limit.asset());
        final SetLimitEncoder command = operator.core().about(instrument, message(new SetLimitEncoder()));
        return operator.submit(operator.core().about(asset, command).value(limit.value())
            .ownerId(limit.ownerId()).instrumentId(instrument == null ? 0 : instrument.instrumentId())
            .assetId(asset == null ? 0 : asset.assetId())
            .burst(limit.burst()).scope(limit.scope()).limitType(limit.type()).why(operator.why()));
    }

    /**
     * Sets a limit over all instruments of a quote asset. What is open, or was traded today, counts at once.
     *
     * @param limit its {@link WorthLimit#cleared()} to take it away.
     */
    public CompletableFuture<AdminReport> setWorthLimit(final WorthLimit limit)
    {
        AdminChecks.limitOwner(limit.scope(), limit.ownerId());
        final WorthType type = limit.type();
        AdminChecks.check(type != null && type != WorthType.NULL_VAL, "limit type " + type + ": expected one");
        AdminChecks.check(limit.amount() == null || limit.amount().signum() >= 0,
            type + " " + limit.amount() + ": expected 0 or more");
        final Asset asset = operator.asset(limit.asset());

        return operator.submit(operator.core().about(asset, message(new SetWorthLimitEncoder()))
            .valueMinor(limit.amount() == null ? RiskLimit.NONE : asset.toMinor(limit.amount(), "limit"))
            .ownerId(limit.ownerId()).assetId(asset.assetId()).scope(limit.scope()).worthType(type)
            .why(operator.why()));
    }

    private static void checkLimit(final RiskLimit limit)
    {
        AdminChecks.limitOwner(limit.scope(), limit.ownerId());
        final LimitType type = limit.type();
        AdminChecks.check(type != null && type != LimitType.NULL_VAL, "limit type " + type + ": expected one");
        final boolean isCleared = limit.value() == RiskLimit.NONE;
        AdminChecks.check(isCleared || limit.value() >= 0,
            type + " " + limit.value() + ": expected 0 or more, or " + RiskLimit.NONE + " to take the limit away");
        AdminChecks.check(type != LimitType.RESTRICTED || isCleared || limit.value() == 1,
            type + " " + limit.value() + ": expected 1, or " + RiskLimit.NONE + " to take the limit away");
        AdminChecks.check(limit.symbol() == null || type != LimitType.MAX_OPEN_ORDERS && type != LimitType.ORDER_RATE,
            type + " is for all instruments together, and takes no symbol");
        AdminChecks.check(type != LimitType.CL_ORD_ID_WINDOW ||
            limit.scope() == Scope.PARTICIPANT && limit.symbol() == null && limit.value() != 0,
            type + " is for a participant, takes no symbol, and keeps at least 1 id");
        final boolean takesAsset = LimitKind.of(type).isInMoney() && limit.symbol() == null;
        AdminChecks.check(takesAsset || limit.asset() == null, "only a notional for each instrument takes an asset");
        AdminChecks.check(!takesAsset || isCleared || limit.asset() != null,
            type + " " + limit.value() + " has no currency: name it by in(asset), or an instrument by on(symbol)");
        final boolean hasBurst = type == LimitType.ORDER_RATE && !isCleared;
        AdminChecks.check(hasBurst ? limit.burst() >= 1 && limit.burst() <= BURST_MAX : limit.burst() == 0,
            "burst " + limit.burst() + ": expected " + (hasBurst ? "1 to " + BURST_MAX : "0 for " + type));
    }

    /**
     * Engages a kill switch: cancels every order in scope, and refuses new ones until it is released.
     *
     * @param ownerId the account or the participant; 0 for the market.
     */
    public CompletableFuture<AdminReport> kill(final Scope scope, final long ownerId)
    {
        AdminChecks.owner(scope, ownerId);
        return operator.submit(message(new KillEncoder()).ownerId(ownerId).scope(scope).why(operator.why())
            .stopKey(operator.route().newStopKey()));
    }

    /** Releases a kill switch, as {@link #kill} engages it; what it cancelled stays cancelled. */
    public CompletableFuture<AdminReport> release(final Scope scope, final long ownerId)
    {
        AdminChecks.owner(scope, ownerId);
        return operator.submit(message(new ReleaseEncoder()).ownerId(ownerId).scope(scope).why(operator.why())
            .stopKey(operator.route().newStopKey()));
    }

    /**
     * Gives an account another status. {@code SUSPENDED} and {@code CLOSED} cancel its orders; {@code CLOSED} is for
     * good, and needs an empty account.
     */
    public CompletableFuture<AdminReport> setAccountStatus(final long accountId, final AccountStatus status)
    {
        AdminChecks.account(accountId);
        AdminChecks.check(status != null && status != AccountStatus.NULL_VAL,
            "status " + status + ": expected PENDING, VERIFIED, SUSPENDED or CLOSED");
        return operator.submit(message(new SetAccountStatusEncoder())
            .accountId(accountId).status(status).why(operator.why()));
    }

    /**
     * Cancels the orders that fit, of anybody.
     *
     * @param participantId whose; {@link GavelOperator#NO_PARTICIPANT} for everybody's.
     * @return the report; its resultId is 1 where some orders are still being cancelled, else 0.
     */
    public CompletableFuture<AdminReport> cancelOrders(final int participantId, final MassCancel filter)
    {
        final long accountId = filter.accountId();
        final Side side = filter.side();
        AdminChecks.check(participantId >= 0 || participantId == GavelOperator.NO_PARTICIPANT,
            "participantId " + participantId + ": expected a participant, or -1 for all");
        AdminChecks.check(accountId >= 0, "accountId " + accountId + ": expected an account, or 0 for all");
        final Listing instrument = filter.symbol() == null ? null : operator.instrument(filter.symbol());
        return operator.submit(operator.core().about(instrument, message(new CancelOrdersEncoder()))
            .participantId(participantId).instrumentId(instrument == null ? 0 : instrument.instrumentId())
            .accountId(accountId).side(side).why(operator.why()));
    }
}
