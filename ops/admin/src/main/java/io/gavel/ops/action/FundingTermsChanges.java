package io.gavel.ops.action;

import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.venue.Asset;
import io.gavel.venue.Feature;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

import static io.gavel.ops.action.FundingTexts.NONE;

/** Sets who pays an asset in and out, and what holds for its withdrawals. */
public final class FundingTermsChanges
{
    private FundingTermsChanges()
    {
    }

    /**
     * Whether a custodian may be the successor of another. An asset whose terms name none may have had one before.
     *
     * @param known null where the asset has no terms yet.
     */
    public static boolean mayReplaceCustodian(final FundingTerms known, final long custodianId)
    {
        return known != null && custodianId != GavelOperator.NO_PARTICIPANT && custodianId != known.custodianId();
    }

    /** What staff must know before they replace a custodian. The venue recognises only an exact repeat. */
    public static String repeatWarning(final String asset, final String custodian)
    {
        return "If " + asset + " has had another custodian, " + custodian + " must not report the deposits that the " +
            "other one has reported. The venue refuses repeats that have the same " +
            "reference, account and amount. Otherwise it would credit them a second time. For the same bank, keep " +
            "the same participant.";
    }

    /**
     * Says which of the two limits the first terms of an asset leave out; empty if they state both.
     *
     * @param approval  what the user calls the amount above which withdrawals need approval.
     * @param custodian what he calls the custodian's daily limit.
     */
    public static Optional<String> missingLimits(
        final String asset, final String approval, final String custodian, final Predicate<String> isGiven)
    {
        final List<String> missing = new ArrayList<>();
        if (!isGiven.test(approval))
        {
            missing.add(approval + " (how much a trader may withdraw in a day without approval)");
        }
        if (!isGiven.test(custodian))
        {
            missing.add(custodian + " (how much the custodian may credit in a day)");
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of("the first terms of " + asset +
            " must state each limit, as an amount or as none: give " + String.join(" and ", missing));
    }

    /**
     * Whether two-person control begins with terms that name this custodian, unless the venue is one person's.
     *
     * @param known null where the asset has no terms yet.
     */
    public static boolean beginsControl(final GavelClient client, final FundingTerms known, final long custodianId)
        throws InterruptedException
    {
        final boolean getsCustodian =
            custodianId != GavelOperator.NO_PARTICIPANT && (known == null || custodianId != known.custodianId());
        return getsCustodian && Feature.CONTROLLED_CUSTODY.isIn(client.behaviourVersion()) &&
            !ProposalChanges.isControlOn(client);
    }

    /**
     * Sets an asset's terms.
     *
     * @param known         null where the asset has no terms yet.
     * @param names         the participants', by their ids.
     * @param beginsControl whether they turn two-person control on.
     */
    public static Change set(final FundingTerms known, final FundingTerms terms, final Map<Integer, String> names,
        final boolean beginsControl)
    {
        final String custodian = names.getOrDefault(terms.custodianId(), NONE);
        final List<String> reach = new ArrayList<>(List.of("Open withdrawals keep their fee."));
        if (mayReplaceCustodian(known, terms.custodianId()))
        {
            reach.add(repeatWarning(terms.asset(), custodian));
        }
        if (beginsControl)
        {
            reach.add("Two-person control begins: whatever moves money or gives access will take two people.");
        }
        return new Change("The terms of " + terms.asset() + " will be: " + FundingTexts.of(terms, custodian) + ".",
            reach, actor ->
        {
            actor.send(operator -> send(actor.client().funding().because(operator.why()), terms, beginsControl));
            final FundedAsset funded = funded(actor.client(), terms.asset()).orElseThrow();
            return new Change.Outcome(document(funded, names),
                terms.asset() + ": " + FundingTexts.of(funded.terms(), custodian) +
                (funded.isUnreconciled() ? "\nthe venue was restored, so " + FundingTexts.afterRestore(funded) +
                ": see ./gavel funding review" : "") +
                (beginsControl ? "\ntwo-person control is on: it takes two to move money or to give access" : ""));
        });
    }

    public static CompletableFuture<AdminReport> send(
        final FundingDesk desk, final FundingTerms terms, final boolean beginsControl)
    {
        return beginsControl ? desk.setTerms(terms) : desk.setTermsAlone(terms);
    }

    /** Nothing where the asset has no terms. */
    public static Optional<FundedAsset> funded(final GavelClient client, final String symbol)
        throws InterruptedException
    {
        return VenueOptions.await(client.funding().assets()).stream()
            .filter(each -> each.asset().symbol().equals(symbol)).findAny();
    }

    /** Reads an amount, or "none" as null. Without a text, the limit stays as it is now. An error has the name. */
    public static BigDecimal limit(final String name, final String text, final BigDecimal now)
    {
        if (text == null)
        {
            return now;
        }
        return NONE.equalsIgnoreCase(text) ? null : Asset.decimal(text, name);
    }

    /** The same for the waiting time of a new destination. */
    public static Duration waitingTime(final String name, final String text, final Duration now)
    {
        try
        {
            return text == null ? now : FundingTexts.waitingTime(text);
        }
        catch (final TypeConversionException e)
        {
            throw new IllegalArgumentException(name + " " + e.getMessage(), e);
        }
    }

    public static ObjectNode document(final FundedAsset funded, final Map<Integer, String> names)
    {
        final FundingTerms terms = funded.terms();
        return Output.object().put("asset", terms.asset())
            .put("custodianId", terms.custodianId() < 0 ? null : terms.custodianId())
            .put("custodian", names.get(terms.custodianId())).put("minimum", plain(terms.minimum()))
            .put("fee", plain(terms.fee())).put("dayLimit", plain(terms.dayLimit()))
            .put("approvalAbove", plain(terms.approvalAbove()))
            .put("destinationWait", FundingTexts.of(terms.destinationWait()))
            .put("custodianDayLimit", plain(terms.custodianDayLimit())).put("unreconciled", funded.isUnreconciled())
            .put("awaitsStaff", funded.awaitsStaff()).put("awaitsCustodian", funded.awaitsCustodian())
            .put("assetVersion", funded.assetVersion() == 0 ? null : funded.assetVersion());
    }

    /** Null for null. */
    public static String plain(final BigDecimal amount)
    {
        return amount == null ? null : amount.toPlainString();
    }
}
