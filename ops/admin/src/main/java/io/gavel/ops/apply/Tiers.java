package io.gavel.ops.apply;

import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.GavelClient;
import io.gavel.ops.action.FeeTexts;
import io.gavel.ops.apply.Step.Stage;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.yaml.Entry;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.engine.fee.FeeTiers.ROWS_MAX;
import static io.gavel.engine.fee.FeeTiers.TIERS_MAX;
import static io.gavel.ops.action.FeeTexts.bps;

/** Lower rates for those who trade much. The venue takes the whole table at once, so all changes are one step. */
final class Tiers implements Part
{
    private final GavelClient client;
    private final Assets assets;
    private final Fees fees;
    // As the plan will leave them, by their titles.
    private final Map<String, FeeTier> rows = new LinkedHashMap<>();
    private final List<String> changes = new ArrayList<>();

    Tiers(final GavelClient client, final Assets assets, final Fees fees)
    {
        this.client = client;
        this.assets = assets;
        this.fees = fees;
    }

    private FeeTiers ask() throws InterruptedException
    {
        return VenueOptions.await(client.feeTiers());
    }

    private static String title(final BigDecimal volume, final int feeClass)
    {
        return "class " + feeClass + " from " + volume.stripTrailingZeros().toPlainString();
    }

    @Override
    public void plan(final Plan plan) throws InterruptedException
    {
        final Entry root = plan.file().root();
        final List<Entry> entries = plan.file().entries(Section.FEE_TIERS);
        if (entries.isEmpty() && root.text(MarketFile.TIER_ASSET) == null)
        {
            return;
        }
        final FeeTiers now = ask();
        now.rows().forEach(row -> rows.put(title(row.volume(), row.rates().feeClass()), row));
        plan.checkEach(Section.FEE_TIERS, entry -> planRow(plan, entry));
        plan.check(entries.isEmpty() ? root : entries.get(0), first -> planTable(plan, first, now.asset()));
        plan.noteOthers(Section.FEE_TIERS, "the tier of", rows.keySet());
    }

    private void planRow(final Plan plan, final Entry entry)
    {
        final BigDecimal volume = entry.decimal("volume", null);
        if (volume.signum() <= 0)
        {
            throw entry.expected("volume", "more than 0: the rates below the first tier are those of fees");
        }
        final String title = title(volume, Rates.feeClass(entry));
        plan.once(entry, "the tier of " + title);
        final FeeRates now = rows.containsKey(title) ? rows.get(title).rates() : null;
        if (entry.flag("removed", false))
        {
            if (rows.remove(title) != null)
            {
                changes.add(title + " is removed");
            }
            return;
        }
        final FeeRates next = Rates.of(plan, entry, now);
        if (!next.equals(now))
        {
            rows.put(title, new FeeTier(volume, next));
            changes.add(title + ": " + FeeTexts.of(next));
        }
    }

    /** @param before the asset of the venue's tiers; null where it has none. */
    private void planTable(final Plan plan, final Entry first, final String before)
    {
        final Entry root = plan.file().root();
        final String symbol = root.text(MarketFile.TIER_ASSET, before);
        final Asset asset = symbol == null ? null : assets.named(root, MarketFile.TIER_ASSET, symbol);
        if (!rows.isEmpty())
        {
            checkTable(first, asset);
            if (before != null && !before.equals(symbol))
            {
                changes.add("all volumes begin at zero, as they counted in " + before);
            }
        }
        else if (first == root && symbol != null)
        {
            throw root.mistake(MarketFile.TIER_ASSET, MarketFile.TIER_ASSET + " needs tiers: list them in feeTiers");
        }
        if (!changes.isEmpty())
        {
            final FeeTiers table = rows.isEmpty() ? FeeTiers.NONE : new FeeTiers(symbol, List.copyOf(rows.values()));
            plan.add(Stage.FEES, first, "set the fee tiers in " + symbol + ": " + String.join("; ", changes),
                operator -> operator.ledger().setFeeTiers(table));
        }
    }

    private void checkTable(final Entry first, final Asset asset)
    {
        if (asset == null)
        {
            throw first.mistake(null, "volumes count in one asset: name it by " + MarketFile.TIER_ASSET);
        }
        fees.requireAccount(first);
        final long[] volumes =
            rows.values().stream().mapToLong(row -> asset.toMinor(row.volume(), "volume")).distinct().toArray();
        if (volumes.length > TIERS_MAX || rows.size() > ROWS_MAX)
        {
            throw first.mistake(null, "the venue would have " + volumes.length + " tiers with " + rows.size() +
                " entries: expected at most " + TIERS_MAX + " with " + ROWS_MAX);
        }
    }

    @Override
    public void export(final Export export) throws InterruptedException
    {
        final FeeTiers tiers = ask();
        if (tiers.asset() != null)
        {
            export.put(MarketFile.TIER_ASSET, tiers.asset());
        }
        for (final FeeTier row : tiers.rows())
        {
            final FeeRates rates = row.rates();
            export.add(Section.FEE_TIERS, row.volume(), rates.feeClass(), bps(rates.makerRate()),
                bps(rates.takerRate()), bps(rates.auctionRate()), bps(rates.makerRebateRate()), null);
        }
    }
}
