package io.gavel.ops.console;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTiers;
import io.gavel.client.GavelClient;
import io.gavel.client.LedgerDesk;
import io.gavel.client.Participant;
import io.gavel.http.ApiException;
import io.gavel.ops.action.FeeTexts;
import io.gavel.ops.cli.Pages;
import io.gavel.ops.cli.Participants;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
    public List<Action> actions()
    {
        return FeeActions.all();
    }

    @Override
    public Page page(final Call call) throws InterruptedException
    {
        final GavelClient client = call.client();
        final Page page = new Page(title(), 30);
        final long accountId = Call.await(client.operator().ledger().feeAccountId());
        final List<FeeRates> first = Pages.all(client.operator().ledger()::feeRates).limit(ROWS + 1).toList();
        final Map<Integer, String> names = Participants.names(client);
        page.buttons(Cell.button("Set rates", "set-fees"), Cell.button("Set the fee account", "fee-account"));
        final Page.Panel rates = table(page, "Rates", "For", "").empty("Trades are free.")
            .note("In basis points. A rebate is at most the taker's fee of the trade." +
                (first.size() > ROWS ? " These are the first " + ROWS + ": ./gavel fees list has all." : ""))
            .fact("Fee account", accountId == 0 ? null : accountId);
        first.stream().limit(ROWS).forEach(each -> row(rates, names.getOrDefault(each.participantId(), "Everybody"),
            each, FeeActions.button(each, names.get(each.participantId()))));
        final FeeTiers tiers = Call.await(client.feeTiers());
        final Page.Panel panel = table(page, "Tiers", "#From a volume of").empty("None. The market file sets them.")
            .note(tiers.asset() == null ? null : "By the " + tiers.asset() + " traded in the last 30 days.");
        tiers.rows().forEach(tier -> row(panel, tier.volume(), tier.rates()));
        trader(page, call);
        return page;
    }

    private static void trader(final Page page, final Call call)
    {
        final Page.Panel panel =
            table(page, "What a trader pays", "Rates").search(Field.text("participant", "Trader", "a name"));
        if (!call.has("participant"))
        {
            panel.empty("Name a trader to see the tier and the rates.");
            return;
        }
        final Participant trader = RiskActions.participant(call);
        if (trader.participantId() == 0)
        {
            throw ApiException.invalidParameter("participant: expected a trader");
        }
        final LedgerDesk ledger = call.client().operator().ledger();
        panel.empty("Trades are free for " + trader.name() + ".");
        Call.await(ledger.feeStandingOf(trader.participantId())).ifPresent(standing -> panel
            .fact("Tier", standing.tier()).fact(standing.asset().symbol() + " traded in 30 days", standing.volume())
            .fact("Next tier from", standing.nextTierVolume()));
        final List<FeeRates> own =
            Pages.all(ledger::feeRates).filter(each -> each.participantId() == trader.participantId()).toList();
        for (final FeeRates rates : Call.await(ledger.feesOf(trader.participantId())))
        {
            if (own.contains(rates))
            {
                row(panel, List.of(Cell.button("Remove own rates", "remove-fees",
                    "participant", trader.name(), "class", rates.feeClass())), rates);
            }
            else if (!FeeTexts.isFree(rates))
            {
                row(panel, "Common, or of the tier", rates);
            }
        }
    }

    private static Page.Panel table(final Page page, final String title, final String first, final String... last)
    {
        final Stream<String> columns = Stream.of(first, "#Class", "#Maker", "#Maker's rebate", "#Taker", "#Auction");
        return page.panel(title).columns(Stream.concat(columns, Stream.of(last)).toArray(String[]::new));
    }

    private static void row(final Page.Panel panel, final Object first, final FeeRates rates, final Cell... last)
    {
        final Stream<Object> values = Stream.of(first, rates.feeClass(), bps(rates.makerRate()),
            bps(rates.makerRebateRate()), bps(rates.takerRate()), bps(rates.auctionRate()));
        panel.row(Stream.concat(values, Stream.of(last)).toArray());
    }
}
