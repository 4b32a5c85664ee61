package io.gavel.ops.console;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTable;
import io.gavel.client.FeeTiers;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Behaviours;
import io.gavel.ops.cli.Participants;
import io.gavel.ops.console.Cell.Tone;
import io.gavel.venue.SchemaVersion;

import java.util.List;
import java.util.Map;

import static io.gavel.ops.action.FeeTexts.bps;

/** What trades cost: the rates with their rebates, and the tiers. */
final class FeesView implements View
{
    private static final int ROWS = 500;

    @Override
    public String title()
    {
        return "Fees";
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final GavelClient client = call.client();
        final Page page = new Page(title(), 30);
        if (!Behaviours.has(client, SchemaVersion.UNATTENDED))
        {
            return page.banner(Tone.PLAIN, "The venue can't list its fees yet.",
                List.of(Behaviours.needed(SchemaVersion.UNATTENDED, "That")));
        }
        final FeeTable fees = Call.await(client.operator().ledger().fees());
        final Map<Integer, String> names = Participants.names(client);
        final Page.Panel rates = table(page, "Rates", "For").empty("Trades are free.")
            .note("In basis points. A rebate is at most the taker's fee of the trade." +
                (fees.rates().size() > ROWS ? " These are the first " + ROWS + ": ./gavel fees list has all." : ""))
            .fact("Fee account", fees.feeAccountId() == 0 ? null : fees.feeAccountId());
        fees.rates().stream().limit(ROWS)
            .forEach(each -> row(rates, names.getOrDefault(each.participantId(), "Everybody"), each));
        final FeeTiers tiers =
            Behaviours.has(client, SchemaVersion.FUNDING) ? Call.await(client.feeTiers()) : FeeTiers.NONE;
        final Page.Panel panel = table(page, "Tiers", "#From a volume of").empty("None. The market file sets them.")
            .note(tiers.asset() == null ? null : "By the " + tiers.asset() + " traded in the last 30 days.");
        tiers.rows().forEach(tier -> row(panel, tier.volume(), tier.rates()));
        return page;
    }

    private static Page.Panel table(final Page page, final String title, final String firstColumn)
    {
        return page.panel(title).columns(firstColumn, "#Class", "#Maker", "#Maker's rebate", "#Taker", "#Auction");
    }

    private static void row(final Page.Panel panel, final Object first, final FeeRates rates)
    {
        panel.row(first, rates.feeClass(), bps(rates.makerRate()), bps(rates.makerRebateRate()), bps(rates.takerRate()),
            bps(rates.auctionRate()));
    }
}
