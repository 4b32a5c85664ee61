package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.RejectReason;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** What staff does to assets: listings, custodians and corporate actions. It repeats those that a restore loses. */
final class WorldListings
{
    private static final int ASSETS_MAX = 5;
    private static final int ACTIONS_MAX = 8;
    private static final BigDecimal HOUSE_SHARES = BigDecimal.valueOf(100_000);
    private static final BigDecimal HOUSE_CASH = BigDecimal.valueOf(1_000_000_000);

    private final World world;
    private final WorldVenue venue;
    private final WorldStaff staff;
    private final IntFunction<WorldList> lists;
    private int renames;

    WorldListings(final World world, final WorldStaff staff, final IntFunction<WorldList> lists)
    {
        this.lists = lists;
        this.world = world;
        this.staff = staff;
        venue = world.venue;
    }

    void add(final String symbol, final int shardId)
    {
        final WorldAsset asset = new WorldAsset(world.assets.size(), symbol, shardId, world.dice(2));
        asset.custodianIds.add(world.oneIn(2) ? WorldVenue.RELEASED_BANK_ID : WorldVenue.NEW_BANK_ID);
        asset.keepsSymbol = venue.isSharded();
        world.assets.add(asset);
        list(asset);
        beginEra(asset);
        recover(asset);
    }

    // A restore may have kept any part of this.
    private void list(final WorldAsset asset)
    {
        final String symbol = asset.symbol();
        if (0 == asset.id)
        {
            asset.id = (int)venue.done(venue.admin().addAsset(symbol, 0)).resultId();
            world.name("asset", asset.id, asset);
            venue.refreshSymbols();
        }
        if (0 != asset.shardId)
        {
            venue.done(venue.admin().shards().move(symbol, asset.shardId));
            venue.settle();
        }
        if (!asset.isCash())
        {
            world.call("list", asset, venue.admin()
                .addInstrument(symbol, symbol, world.cash().symbol(), BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        }
        venue.done(venue.admin().deposit(WorldVenue.HOUSE_ACCOUNT, symbol, asset.isCash() ? HOUSE_CASH : HOUSE_SHARES));
        venue.ifLost(0, venue.done(setTerms(asset, GavelOperator.NO_PARTICIPANT)), () ->
        {
            world.see(World.Sight.LISTING_LOST, true);
            asset.hasTerms = false;
        });
        asset.hasTerms = true;
        venue.refreshSymbols();
    }

    private CompletableFuture<AdminReport> setTerms(final WorldAsset asset, final int custodianId)
    {
        return venue.operator().funding().setTermsAlone(new FundingTerms(asset.symbol(), custodianId, BigDecimal.ONE,
            BigDecimal.valueOf(asset.fee), null, BigDecimal.valueOf(WorldAsset.APPROVAL_ABOVE), Duration.ZERO, null));
    }

    private void beginEra(final WorldAsset asset)
    {
        asset.eras.add(new WorldAsset.Era(asset.actions.size(), asset.symbol(), staff.terms(asset).assetVersion()));
    }

    void changeCustodian()
    {
        final WorldAsset asset = world.anyAsset();
        if (asset.custodiansBooked == asset.custodianIds.size())
        {
            asset.custodianIds.add(WorldVenue.RELEASED_BANK_ID + WorldVenue.NEW_BANK_ID - asset.custodianId());
            appointNext(asset);
        }
    }

    private void appointNext(final WorldAsset asset)
    {
        final int id = asset.custodianIds.get(asset.custodiansBooked++);
        final AdminReport report = world.call("appoint", List.of(id, asset), setTerms(asset, id));
        require(!report.isRejected(), report::toString);
        venue.ifLost(0, report, () -> world.see(World.Sight.CHANGE_OF_CUSTODIAN_LOST, --asset.custodiansBooked > 0));
    }

    /** A new action. After a rename, another share mostly gets the symbol. */
    void act(final WorldAsset share, final CorporateActionType type)
    {
        final String symbol = share.symbol();
        final boolean isRename = CorporateActionType.SYMBOL_CHANGE == type;
        final WorldAsset.Action action =
            new WorldAsset.Action(type, 2 + world.dice(2), isRename ? "R" + renames++ : symbol);
        if (mayAnnounce(share, type) && carryOut(share, action))
        {
            world.see(World.Sight.DEBT_IN_ACTION,
                !isRename && world.customers.stream().anyMatch((each) -> world.books.owned(each, share) < 0));
            share.actions.add(action);
            beginEra(share);
            if (isRename && world.assets.size() < ASSETS_MAX && !world.oneIn(4))
            {
                add(symbol, 0);
            }
        }
    }

    // A new action waits for open payments, and for the reports of a bank that can't say when it has paid.
    private boolean mayAnnounce(final WorldAsset share, final CorporateActionType type)
    {
        final boolean isRename = CorporateActionType.SYMBOL_CHANGE == type;

        return share.actions.size() < ACTIONS_MAX && world.payments.stream().filter((each) -> each.asset == share)
            .noneMatch((each) -> CorporateActionType.SPLIT == type && each.isOpen() ||
            !each.isBooked && (isRename || !each.hasVersion || WorldVenue.RELEASED_BANK_ID == each.payerId));
    }

    private boolean carryOut(final WorldAsset share, final WorldAsset.Action action)
    {
        if (CorporateActionType.SPLIT == action.type())
        {
            staff.declineAll(share);
        }
        final AdminReport report = world.call("carry out", List.of(share, action), send(share, action));
        world.see(World.Sight.ACTION_AWAITS_CUSTODIAN, RejectReason.NOT_RECONCILED == report.rejectReason());
        if (report.isRejected())
        {
            return false;
        }
        world.name("action", report.resultId(), action);
        final int number = share.actionsBooked++;
        share.actionIds.put(number, report.resultId());
        world.books.onAction(share, number);
        venue.ifLost(0, report, () ->
        {
            share.actionsBooked = number;
            namesakesOf(share).forEach((each) -> each.isReplayed = true);
            world.see(World.Sight.SPLIT_LOST, CorporateActionType.SPLIT == action.type());
            world.see(World.Sight.DIVIDEND_LOST, CorporateActionType.CASH_DIVIDEND == action.type());
            world.see(World.Sight.RENAME_LOST, CorporateActionType.SYMBOL_CHANGE == action.type());
        });
        venue.refreshSymbols();

        return true;
    }

    private List<WorldAsset> namesakesOf(final WorldAsset share)
    {
        final Set<String> symbols = share.eras.stream().map(WorldAsset.Era::symbol).collect(Collectors.toSet());

        return world.assets.stream()
            .filter((each) -> each.eras.stream().anyMatch((era) -> symbols.contains(era.symbol()))).toList();
    }

    /** Shard 0 was restored. */
    void onRestore()
    {
        for (final WorldAsset share : world.assets)
        {
            if (share.keepsSymbol && venue.hasRenameComeBack(share.id))
            {
                namesakesOf(share).forEach((each) -> each.voidEras.addAll(each.eras));
            }
        }
    }

    private CompletableFuture<AdminReport> send(final WorldAsset share, final WorldAsset.Action action)
    {
        final CorporateActionDesk desk = venue.admin().corporateActions();

        return switch (action.type())
        {
            case SPLIT -> desk.split(share.symbol(), action.factor(), 1, CorporateActionDesk.Payment.NONE, 0);
            case CASH_DIVIDEND -> desk.payDividend(share.symbol(), new CorporateActionDesk.Payment(
                WorldVenue.HOUSE_ACCOUNT, BigDecimal.valueOf(action.factor()), world.cash().symbol()), 0);
            default -> desk.changeSymbol(share.symbol(), action.symbolAfter(), 0);
        };
    }

    /** Repeats what the venue lacks of an asset, as far as that can be done now, and then ends staff's part. */
    void recover(final WorldAsset asset)
    {
        if (!asset.isListed() && isSymbolFreeFor(asset))
        {
            list(asset);
        }
        if (!asset.isListed())
        {
            return;
        }
        while (asset.custodiansBooked < asset.custodianIds.size() && (0 == asset.custodiansBooked || !world.oneIn(3)))
        {
            appointNext(asset);
        }
        if (asset.lacksActions() && asset.keepsSymbol && asset.isRename(asset.actionsBooked))
        {
            asset.actionsBooked++;
        }
        else if (asset.lacksActions())
        {
            carryOut(asset, asset.actions.get(asset.actionsBooked));
        }
        review(asset);
    }

    // Staff answers for what it did itself, and leaves it to the venue to wait for the banks.
    private void review(final WorldAsset asset)
    {
        final FundedAsset terms = staff.terms(asset);
        if (0 != terms.unheardCustodianId() && world.oneIn(3))
        {
            lists.apply(terms.unheardCustodianId()).bookByStaff(terms);
        }
        staff.place(asset);
        if (asset.lacksActions() || asset.custodiansBooked < asset.custodianIds.size() || staff.areStopsDue ||
            !world.areBooked((each) -> each.asset == asset && WorldList.STAFF_ID == each.payerId))
        {
            return;
        }
        if (asset.voidEras.contains(asset.newestEra()) || asset.newestEra().version() != terms.assetVersion())
        {
            asset.eras.remove(asset.eras.size() - 1);
            beginEra(asset);
        }
        staff.endPart(asset);
    }

    // Each older share that had the symbol must have given it up again.
    private boolean isSymbolFreeFor(final WorldAsset asset)
    {
        return asset.keepsSymbol || world.assets.subList(0, world.assets.indexOf(asset)).stream()
            .flatMap((older) -> older.eras.stream().skip(older.actionsBooked))
            .noneMatch((era) -> era.symbol().equals(asset.firstSymbol));
    }
}
