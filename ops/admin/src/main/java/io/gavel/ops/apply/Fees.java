package io.gavel.ops.apply;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTable;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.action.FeeTexts;
import io.gavel.ops.apply.Step.Id;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.schema.AccountStatus;

import java.util.LinkedHashMap;
import java.util.Map;

import static io.gavel.ops.action.FeeTexts.bps;

/** What trades cost, in basis points, and which account gets it. */
final class Fees implements Part
{
    private final GavelClient client;
    private final People people;
    private final Accounts accounts;
    private final Map<String, FeeRates> rates = new LinkedHashMap<>();
    // The name of the account that gets them; null for none.
    private String account;

    Fees(final GavelClient client, final People people, final Accounts accounts)
    {
        this.client = client;
        this.people = people;
        this.accounts = accounts;
    }

    private void ask() throws InterruptedException
    {
        final FeeTable table = VenueOptions.await(client.operator().ledger().fees());
        account = accounts.name(table.feeAccountId());
        table.rates().forEach(each -> rates.put(title(each.feeClass(), payer(each)), each));
    }

    private String payer(final FeeRates each)
    {
        return each.participantId() == GavelOperator.NO_PARTICIPANT ? null : people.name(each.participantId());
    }

    private static String title(final int feeClass, final String payer)
    {
        return feeClass + (payer == null ? "" : " for " + payer);
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        plan.check(plan.file().root(), root ->
        {
            ask();
            planAccount(plan, root);
        });
        plan.checkEach(Section.FEES, entry -> planRates(plan, entry));
        plan.noteOthers(Section.FEES, "fee class", rates.keySet());
    }

    private void planAccount(final Plan plan, final Entry root) throws InterruptedException
    {
        final String key = MarketFile.FEE_ACCOUNT;
        if (root.text(key) != null && !Accounts.name(root, key).equals(account))
        {
            account = Accounts.name(root, key);
            final Id id = accounts.named(root, key);
            if (!id.isNew() && VenueOptions.await(client.account(id.known())).status() == AccountStatus.CLOSED)
            {
                throw root.mistake(key, "account " + account + " is closed");
            }
            plan.add(Stage.FEES, root, "pay fees into account " + account,
                operator -> operator.ledger().setFeeAccount(id.get()));
        }
        if (accounts.closing().containsKey(account))
        {
            throw accounts.closing().get(account).mistake("status",
                "account " + account + " gets the fees, and so can't be closed");
        }
    }

    private void planRates(final Plan plan, final Entry entry)
    {
        final int feeClass = Rates.feeClass(entry);
        final String payer = entry.text("participant");
        final Id id = payer == null ? null : people.named(entry, "participant", payer);
        final String title = title(feeClass, payer);
        plan.once(entry, "fee class " + title);
        if (entry.flag("removed", false))
        {
            planRemoval(plan, entry, title, id);
            return;
        }
        // Who has no rates of its own pays the common ones, so its first entry gives all.
        final FeeRates now = rates.getOrDefault(title, payer == null ? free(feeClass) : null);
        final FeeRates next = Rates.of(plan, entry, now);
        if (next.equals(now))
        {
            return;
        }
        requireAccount(entry);
        plan.add(Stage.FEES, entry, "set fee class " + title + ": " + FeeTexts.of(next),
            operator -> operator.ledger().setFees(new FeeRates(People.idOrNone(id), feeClass, next.makerRate(),
            next.takerRate(), next.auctionRate(), next.makerRebateRate())));
    }

    private void planRemoval(final Plan plan, final Entry entry, final String title, final Id payer)
    {
        if (payer == null)
        {
            throw entry.mistake("removed", "only a participant's own rates can be removed: set the common ones to 0");
        }
        if (rates.containsKey(title))
        {
            plan.add(Stage.FEES, entry, "remove the rates of fee class " + title,
                operator -> operator.ledger().removeFees(People.idOrNone(payer), Rates.feeClass(entry)));
        }
    }

    private static FeeRates free(final int feeClass)
    {
        return new FeeRates(GavelOperator.NO_PARTICIPANT, feeClass, 0, 0, 0);
    }

    /** Refuses an entry with a fee where the plan leaves no account that gets it. */
    void requireAccount(final Entry entry)
    {
        if (account == null)
        {
            throw entry.mistake(null, "fees need an account to go to: name it by " + MarketFile.FEE_ACCOUNT);
        }
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        ask();
        if (account != null)
        {
            export.put(MarketFile.FEE_ACCOUNT, account);
        }
        rates.values().forEach(each -> export.add(Section.FEES, each.feeClass(), payer(each), bps(each.makerRate()),
            bps(each.takerRate()), bps(each.auctionRate()), bps(each.makerRebateRate()), null));
    }
}
