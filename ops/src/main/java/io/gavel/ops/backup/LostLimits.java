package io.gavel.ops.backup;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingState;
import io.gavel.client.WorthLimit;
import io.gavel.client.WorthUse;
import io.gavel.ops.action.RiskChanges;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.lost.Restriction;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Words the lost restrictions that have a figure: limits, price bands and funding terms. It sets one again only as far
 * as it is stricter than what the venue has. An empty answer means that nothing had to be sent.
 */
final class LostLimits
{
    private final GavelClient client;
    private final Map<Integer, String> names;
    private final List<Asset> assets;

    LostLimits(final GavelClient client, final Map<Integer, String> names, final List<Asset> assets)
    {
        this.client = client;
        this.names = names;
        this.assets = assets;
    }

    String describeLimit(final Restriction lost)
    {
        return limit(lost).map(limit -> "limit " + owner(lost) + " to " + limit.type() + " " +
            RiskChanges.shown(limit, client) + (limit.symbol() == null ? "" : " in " + limit.symbol()))
            .orElse("limit " + owner(lost) + " in something that is not listed");
    }

    Optional<CompletableFuture<AdminReport>> repeatLimit(final Restriction lost, final GavelOperator operator)
        throws InterruptedException
    {
        final List<RiskLimit> present = VenueOptions.await(client.limits(scope(lost), lost.number(1)));

        return limit(lost).filter(limit -> isStricter(limit, present)).map(operator.risk()::setLimit);
    }

    /** Than the limit that applies in its place now: one for its instrument, else for its currency, else for all. */
    private boolean isStricter(final RiskLimit lost, final List<RiskLimit> present)
    {
        final String currency =
            lost.symbol() == null ? lost.asset() : client.instrument(lost.symbol()).quote().symbol();
        final List<RiskLimit> ofType = present.stream().filter(each -> each.type() == lost.type()).toList();
        final List<RiskLimit> ofAll = ofType.stream().filter(each -> each.symbol() == null).toList();
        final Optional<RiskLimit> applying = ofType.stream()
            .filter(each -> each.symbol() != null && each.symbol().equals(lost.symbol())).findAny()
            .or(() -> ofAll.stream().filter(each -> Objects.equals(each.asset(), currency)).findAny())
            .or(() -> ofAll.stream().filter(each -> each.asset() == null).findAny());

        // A limit in other currencies alone refuses every order in this one.
        return applying.map(each -> !covers(each, lost)).orElse(ofAll.isEmpty());
    }

    private static boolean covers(final RiskLimit present, final RiskLimit lost)
    {
        if (lost.type() == LimitType.CL_ORD_ID_WINDOW)
        {
            // A longer window refuses more.
            return present.value() >= lost.value();
        }
        return present.value() <= lost.value() && present.burst() <= lost.burst();
    }

    // Empty where the venue has lost its instrument or asset too.
    private Optional<RiskLimit> limit(final Restriction lost)
    {
        final RiskLimit limit = new RiskLimit(scope(lost), lost.number(1), LimitType.valueOf(lost.word(2)), null,
            lost.number(5), (int)lost.number(6), null);
        if (lost.number(3) > 0)
        {
            return listing(lost.number(3)).map(instrument -> limit.on(instrument.symbol()));
        }
        return lost.number(4) > 0 ? asset(lost.number(4)).map(asset -> limit.in(asset.symbol())) : Optional.of(limit);
    }

    String describeWorthLimit(final Restriction lost)
    {
        return worthLimit(lost).map(limit -> "limit " + owner(lost) + " to " + limit.type() + " " +
            limit.amount().toPlainString() + " " + limit.asset())
            .orElse("limit " + owner(lost) + " in something that is not listed");
    }

    Optional<CompletableFuture<AdminReport>> repeatWorthLimit(final Restriction lost, final GavelOperator operator)
        throws InterruptedException
    {
        final int participantId = scope(lost) == Scope.PARTICIPANT ? (int)lost.number(1) : GavelOperator.NO_PARTICIPANT;
        final List<WorthUse> present = VenueOptions.await(client.worthLimits(participantId));

        return worthLimit(lost).filter(limit -> present.stream().noneMatch(each -> covers(each.limit(), limit)))
            .map(operator.risk()::setWorthLimit);
    }

    private static boolean covers(final WorthLimit present, final WorthLimit lost)
    {
        return present.cleared().equals(lost.cleared()) && present.amount().compareTo(lost.amount()) <= 0;
    }

    private Optional<WorthLimit> worthLimit(final Restriction lost)
    {
        return asset(lost.number(3)).map(asset -> new WorthLimit(scope(lost), lost.number(1),
            WorthType.valueOf(lost.word(2)), asset.symbol(), asset.toDecimal(lost.number(4))));
    }

    String describeBands(final Restriction lost)
    {
        return "narrow the price bands of " + listing(lost.number(0)).map(Listing::symbol).orElse("#" + lost.word(0)) +
            " to static " + band(lost.number(1)) + ", dynamic " + band(lost.number(2));
    }

    private static String band(final long bps)
    {
        return bps == 0 ? "none" : bps + " bps";
    }

    Optional<CompletableFuture<AdminReport>> repeatBands(final Restriction lost, final GavelOperator operator)
        throws InterruptedException
    {
        for (final TradingState present : VenueOptions.await(client.tradingStates()).instruments())
        {
            if (present.instrument().instrumentId() == lost.targetId())
            {
                return narrowed(present, lost)
                    .map(collar -> operator.instruments().setCollar(present.instrument().symbol(), collar));
            }
        }
        return Optional.empty();
    }

    // A reference price that the venue has stays, as it belongs to the trades that the venue has.
    private static Optional<Collar> narrowed(final TradingState present, final Restriction lost)
    {
        final int staticBps = narrower(present.staticBandBps(), (int)lost.number(1));
        final int dynamicBps = narrower(present.dynamicBandBps(), (int)lost.number(2));
        final long pauseNs = dynamicBps == present.dynamicBandBps() ? present.pauseNs() : lost.number(3);
        final boolean takesReference = present.referencePriceTicks() == 0 && lost.number(4) > 0;
        if (staticBps == present.staticBandBps() && dynamicBps == present.dynamicBandBps() && !takesReference)
        {
            return Optional.empty();
        }
        final BigDecimal referencePrice = takesReference ? present.instrument().price(lost.number(4)) : null;

        return Optional.of(new Collar(referencePrice, staticBps, dynamicBps, Duration.ofNanos(pauseNs)));
    }

    // 0 is no band.
    private static int narrower(final int presentBps, final int lostBps)
    {
        return presentBps == 0 || lostBps == 0 ? Math.max(presentBps, lostBps) : Math.min(presentBps, lostBps);
    }

    String describeTerms(final Restriction lost)
    {
        return "tighten the funding terms of " + asset(lost.number(0)).map(Asset::symbol).orElse("#" + lost.word(0));
    }

    /** An asset without terms has no payments, so lost first terms need no repetition. */
    Optional<CompletableFuture<AdminReport>> repeatTerms(final Restriction lost, final GavelOperator operator)
        throws InterruptedException
    {
        for (final FundedAsset present : VenueOptions.await(client.funding().assets()))
        {
            if (present.asset().assetId() == lost.targetId())
            {
                return Optional.of(tightened(present, lost)).filter(terms -> !terms.equals(present.terms()))
                    .map(client.funding().because(operator.why())::setTermsAlone);
            }
        }
        return Optional.empty();
    }

    // A custodian who was replaced gets no payments back. Staff name the new one again.
    private static FundingTerms tightened(final FundedAsset funded, final Restriction lost)
    {
        final FundingTerms present = funded.terms();
        final Asset asset = funded.asset();
        final int custodianId =
            lost.number(1) == present.custodianId() ? present.custodianId() : GavelOperator.NO_PARTICIPANT;
        final long waitNs = Math.max(present.destinationWait().toNanos(), lost.number(5));

        return new FundingTerms(present.asset(), custodianId, present.minimum(), present.fee(),
            lower(present.dayLimit(), asset, lost.number(2)), lower(present.approvalAbove(), asset, lost.number(3)),
            Duration.ofNanos(waitNs), lower(present.custodianDayLimit(), asset, lost.number(4)));
    }

    // Null and -1 are no limit.
    private static BigDecimal lower(final BigDecimal present, final Asset asset, final long lostMinor)
    {
        if (lostMinor < 0)
        {
            return present;
        }
        return present == null ? asset.toDecimal(lostMinor) : present.min(asset.toDecimal(lostMinor));
    }

    private String owner(final Restriction lost)
    {
        return scope(lost) == Scope.ACCOUNT ? "account " + lost.word(1) :
            Participants.shown(names, (int)lost.number(1));
    }

    private static Scope scope(final Restriction lost)
    {
        return Scope.valueOf(lost.word(0));
    }

    private Optional<Listing> listing(final long instrumentId)
    {
        return Optional.ofNullable(client.knownInstrument((int)instrumentId));
    }

    private Optional<Asset> asset(final long assetId)
    {
        return assets.stream().filter(each -> each.assetId() == assetId).findAny();
    }
}
