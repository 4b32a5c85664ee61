package io.gavel.ops.console;

import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.Change;
import io.gavel.ops.action.FundingTermsChanges;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.cli.Participants;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static io.gavel.ops.action.FundingTexts.NONE;

/** The form of an asset's funding terms. What is left empty stays as it is. */
final class FundingTermsAction
{
    static final Action ACTION = new Action("funding-terms", "Set funding terms", Role.OPERATOR, List.of(
        Field.text("asset", "Asset", "USD"),
        Field.text("custodian", "Custodian", "its name, or none"),
        Field.text("minimum", "Smallest withdrawal", "as it is; at first 0"),
        Field.text("fee", "Fee of a withdrawal", "as it is; at first 0"),
        Field.text("day-limit", "A trader's daily limit", "as it is; at first none"),
        Field.text("approval-above", "Approval above, in a day", "as it is; at first an amount, or none"),
        Field.text("destination-wait", "New destinations wait", "as it is; at first 24h"),
        Field.text("custodian-day-limit", "The custodian's daily limit", "as it is; at first an amount, or none"),
        Field.text("one-person", "New custodian without two-person control", "empty, or yes")),
        FundingTermsAction::plan);

    private FundingTermsAction()
    {
    }

    /** Opens the form with these terms in it. */
    static Cell button(final FundingTerms terms, final Map<Integer, String> names)
    {
        return Cell.button("Change", ACTION.name(), "asset", terms.asset(),
            "custodian", names.getOrDefault(terms.custodianId(), NONE), "minimum", terms.minimum().toPlainString(),
            "fee", terms.fee().toPlainString(), "day-limit", FundingTexts.limit(terms.dayLimit()),
            "approval-above", FundingTexts.limit(terms.approvalAbove()),
            "destination-wait", FundingTexts.of(terms.destinationWait()),
            "custodian-day-limit", FundingTexts.limit(terms.custodianDayLimit()));
    }

    private static Action.Plan plan(final Call call) throws InterruptedException
    {
        final String asset = call.text("asset");
        ApiException.check(Call.await(call.client().assets()).stream().anyMatch(each -> each.symbol().equals(asset)),
            "the venue has no asset " + asset);
        final Optional<FundingTerms> known = FundingTermsChanges.funded(call.client(), asset).map(FundedAsset::terms);
        ApiException.check(known.isPresent() || call.has("custodian"), asset + " has no terms yet: name its custodian");
        final Optional<String> missing =
            FundingTermsChanges.missingLimits(asset, "approval-above", "custodian-day-limit", call::has);
        ApiException.check(known.isPresent() || missing.isEmpty(), missing.orElse(""));
        final FundingTerms now = known.orElse(FundingTexts.defaults(asset));
        final FundingTerms next = new FundingTerms(asset, call.has("custodian") ? custodianId(call) : now.custodianId(),
            amount(call, "minimum", now.minimum()), amount(call, "fee", now.fee()),
            limit(call, "day-limit", now.dayLimit()), limit(call, "approval-above", now.approvalAbove()),
            FundingTermsChanges.waitingTime(
                "destination-wait", call.optional("destination-wait"), now.destinationWait()),
            limit(call, "custodian-day-limit", now.custodianDayLimit()));
        final Map<Integer, String> names = Participants.names(call.client());
        final boolean beginsControl = !isOnePerson(call) &&
            FundingTermsChanges.beginsControl(call.client(), known.orElse(null), next.custodianId());
        if (beginsControl)
        {
            ProposalChanges.requirePeople(call.client(), "write yes into the form's last field");
        }
        final Change change = FundingTermsChanges.set(known.orElse(null), next, names, beginsControl);
        return call.plan(change, "terms of " + asset, outcome -> outcome, "Until now: " +
            known.map(terms -> FundingTexts.of(terms, names.getOrDefault(terms.custodianId(), NONE))).orElse(NONE) +
            ".");
    }

    private static boolean isOnePerson(final Call call)
    {
        final boolean isGiven = call.has("one-person");
        ApiException.check(!isGiven || "yes".equalsIgnoreCase(call.text("one-person")),
            "one-person: expected yes, or nothing");
        return isGiven;
    }

    private static int custodianId(final Call call)
    {
        if (NONE.equalsIgnoreCase(call.text("custodian")))
        {
            return GavelOperator.NO_PARTICIPANT;
        }
        final Participant custodian = RiskActions.participant(call, "custodian");
        ApiException.check(custodian.role() == Role.CUSTODIAN,
            "custodian: " + custodian.name() + " is a " + custodian.role() + ". Add a custodian first");
        return custodian.participantId();
    }

    private static BigDecimal amount(final Call call, final String name, final BigDecimal now)
    {
        return call.has(name) ? call.decimal(name) : now;
    }

    private static BigDecimal limit(final Call call, final String name, final BigDecimal now)
    {
        return FundingTermsChanges.limit(name, call.optional(name), now);
    }
}
