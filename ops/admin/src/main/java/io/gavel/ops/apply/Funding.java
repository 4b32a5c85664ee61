package io.gavel.ops.apply;

import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.FundingTermsChanges;
import io.gavel.ops.action.FundingTexts;
import io.gavel.ops.action.ProposalChanges;
import io.gavel.ops.action.StaffChanges;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.Role;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static io.gavel.engine.account.FundingTerms.FEE_MAX_MINOR;
import static io.gavel.ops.action.FundingTexts.NONE;

/** Who pays each asset in and out, and what holds for its withdrawals. */
record Funding(GavelClient client, Assets assets, People people, Fees fees) implements Part
{
    private static final String CUSTODIAN = "custodian";

    /** Terms that differ from the venue's, which are null where it has none. */
    private record Changed(Entry entry, FundingTerms known, FundingTerms next, String custodian, Id custodianId)
    {
    }

    /** By the asset's symbol. */
    private Map<String, FundingTerms> ask() throws InterruptedException
    {
        final Map<String, FundingTerms> terms = new LinkedHashMap<>();
        VenueOptions.await(client.funding().assets())
            .forEach(each -> terms.put(each.asset().symbol(), each.terms()));
        return terms;
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        final Map<String, FundingTerms> terms = ask();
        final List<Changed> changes = new ArrayList<>();
        plan.checkEach(Section.FUNDING,
            entry -> changed(plan, entry, terms.get(entry.text("asset"))).ifPresent(changes::add));
        plan.check(plan.file().root(), root ->
        {
            final Changed last = root.flag(MarketFile.ONE_PERSON, plan.isSandbox) ? null : lastToBeginControl(changes);
            changes.forEach(each -> add(plan, each, each == last));
        });
        plan.noteOthers(Section.FUNDING, "the funding of", terms.keySet());
    }

    /** Only one change may begin the control, as those after it would be mere proposals. Null if none does. */
    private Changed lastToBeginControl(final List<Changed> changes) throws InterruptedException
    {
        for (final Changed each : changes.reversed())
        {
            if (FundingTermsChanges.beginsControl(client, each.known, each.custodianId.known()))
            {
                ProposalChanges.requirePeople(client, people.personalOperators(StaffChanges.list(client).logons()),
                    "write " + MarketFile.ONE_PERSON + ": true into the market file");
                return each;
            }
        }
        return null;
    }

    /** @param known null where the asset has no terms yet. */
    private Optional<Changed> changed(final Plan plan, final Entry entry, final FundingTerms known)
    {
        final Asset asset = assets.named(entry, "asset", entry.text("asset"));
        plan.once(entry, "the funding of " + asset.symbol());
        final FundingTerms now = known == null ? FundingTexts.defaults(asset.symbol()) : known;
        final String custodian = known == null ? entry.required(CUSTODIAN) : entry.text(CUSTODIAN, custodianOf(now));
        final Id id = NONE.equalsIgnoreCase(custodian) && !people.is(custodian, Role.CUSTODIAN) ?
            Id.of(GavelOperator.NO_PARTICIPANT) : people.named(entry, CUSTODIAN, custodian);
        final Optional<String> missing = FundingTermsChanges.missingLimits(
            asset.symbol(), "approvalAbove", "custodianDayLimit", key -> entry.text(key) != null);
        if (known == null && !plan.isSandbox && missing.isPresent())
        {
            throw entry.mistake(null, missing.get());
        }
        final FundingTerms next = new FundingTerms(asset.symbol(), now.custodianId(),
            amount(entry, "minimum", asset, now.minimum()), amount(entry, "fee", asset, now.fee()),
            limit(entry, "dayLimit", asset, now.dayLimit()), limit(entry, "approvalAbove", asset, now.approvalAbove()),
            entry.parse("destinationWait", FundingTexts::waitingTime, "0s to 365d, such as 24h", now.destinationWait()),
            limit(entry, "custodianDayLimit", asset, now.custodianDayLimit()));
        if (next.equals(known) && id.known() == known.custodianId())
        {
            return Optional.empty();
        }
        if (id.known() != GavelOperator.NO_PARTICIPANT && !people.is(custodian, Role.CUSTODIAN))
        {
            throw entry.mistake(CUSTODIAN, custodian + " is " + people.role(custodian) + ", and no CUSTODIAN");
        }
        if (next.fee().signum() > 0)
        {
            fees.requireAccount(entry);
        }
        if (FundingTermsChanges.mayReplaceCustodian(known, id.known()))
        {
            plan.warn(FundingTermsChanges.repeatWarning(asset.symbol(), custodian));
        }
        return Optional.of(new Changed(entry, known, next, custodian, id));
    }

    private void add(final Plan plan, final Changed change, final boolean beginsControl)
    {
        final FundingTerms next = change.next;
        final String sentence = "set the funding of " + next.asset() + ": " + FundingTexts.of(next, change.custodian) +
            (beginsControl ? "; with that, two-person control begins" : "");
        plan.add(beginsControl ? Stage.CONTROL : Stage.FUNDING, change.entry, sentence, operator ->
            FundingTermsChanges.send(client.funding().because(operator.why()), new FundingTerms(next.asset(),
            (int)change.custodianId.get(), next.minimum(), next.fee(), next.dayLimit(), next.approvalAbove(),
            next.destinationWait(), next.custodianDayLimit()), beginsControl));
    }

    private String custodianOf(final FundingTerms terms)
    {
        return terms.custodianId() == GavelOperator.NO_PARTICIPANT ? NONE : people.name(terms.custodianId());
    }

    /** Null for none. */
    private static BigDecimal limit(final Entry entry, final String key, final Asset asset, final BigDecimal otherwise)
    {
        return entry.text(key) == null ? otherwise :
            NONE.equalsIgnoreCase(entry.text(key)) ? null : amount(entry, key, asset, null);
    }

    /** With the asset's decimals, as the venue gives it. */
    private static BigDecimal amount(final Entry entry, final String key, final Asset asset, final BigDecimal otherwise)
    {
        final long minor = asset.toMinor(entry.decimal(key, otherwise), key);
        if (minor < 0 || minor > FEE_MAX_MINOR)
        {
            throw entry.expected(key, "an amount from 0 to " + asset.toDecimal(FEE_MAX_MINOR).toPlainString());
        }
        return asset.toDecimal(minor);
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        final Map<String, FundingTerms> terms = ask();
        if (terms.values().stream().anyMatch(each -> each.custodianId() != GavelOperator.NO_PARTICIPANT) &&
            !ProposalChanges.isControlOn(client))
        {
            export.put(MarketFile.ONE_PERSON, true);
        }
        terms.forEach((asset, each) -> export.add(Section.FUNDING, asset, custodianOf(each), each.minimum(), each.fee(),
            orNone(each.dayLimit()), orNone(each.approvalAbove()), FundingTexts.of(each.destinationWait()),
            orNone(each.custodianDayLimit())));
    }

    private static Object orNone(final BigDecimal limit)
    {
        return limit == null ? NONE : limit;
    }
}
