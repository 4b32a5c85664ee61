package io.gavel.client.query;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.ApiKey;
import io.gavel.client.CorporateAction;
import io.gavel.client.CorporateActionNotice;
import io.gavel.client.DayRoll;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeStanding;
import io.gavel.client.FeeTable;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.GavelOperator;
import io.gavel.client.Identity;
import io.gavel.client.InstrumentGroup;
import io.gavel.client.ListingStatus;
import io.gavel.client.OpenOrder;
import io.gavel.client.Participant;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.TradingState;
import io.gavel.client.TradingStates;
import io.gavel.client.transport.Message;
import io.gavel.schema.*;
import io.gavel.schema.CorporateActionQueryEncoder;
import io.gavel.schema.CorporateActionReplyDecoder;
import io.gavel.schema.DayRollQueryEncoder;
import io.gavel.schema.DayRollReplyDecoder;
import io.gavel.schema.FeeQueryEncoder;
import io.gavel.schema.FeeReplyDecoder;
import io.gavel.schema.FeeTableQueryEncoder;
import io.gavel.schema.FeeTableReplyDecoder;
import io.gavel.schema.FeeTierQueryEncoder;
import io.gavel.schema.FeeTierReplyDecoder;
import io.gavel.schema.Role;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.Roles;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.Symbols;
import org.agrona.sbe.MessageDecoderFlyweight;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

import static io.gavel.client.transport.Message.message;

/** What can be asked of the venue. */
public final class Queries
{
    private Queries()
    {
    }

    /** One account. */
    public static Query<?, ?, Account> account(final long accountId)
    {
        return account(accountId, false);
    }

    /** The same, where each balance may count what it has sent to other shards, less what it has received. */
    public static Query<?, ?, Account> account(final long accountId, final boolean withTransit)
    {
        return new Query<>("the query for account " + accountId, 0,
            (id, after) -> message(new AccountQueryEncoder())
                .correlationId(id).accountId(accountId).afterAssetId((int)after).withTransit(Message.flag(withTransit)),
            new AccountReplyDecoder(),
            (reply, instruments, pages) ->
            {
                final List<Account.Balance> balances = new ArrayList<>();
                for (final AccountReplyDecoder.BalancesDecoder row : reply.balances())
                {
                    final Asset asset = new Asset(row.assetId(), row.symbol(), row.decimals());
                    balances.add(new Account.Balance(asset, asset.toDecimal(row.balanceMinor()),
                        asset.toDecimal(row.heldMinor()), asset.toDecimal(Math.max(0, row.debtMinor()))));
                }
                pages.add(new Account(accountId, reply.participantId(), WireEnum.ACCOUNT_STATUS.get(reply.statusRaw()),
                    reply.killed() == 1, balances));
                return reply.nextAssetId();
            },
            Queries::whole);
    }

    private static Account whole(final List<Account> pages)
    {
        final Account last = pages.get(pages.size() - 1);
        return new Account(last.accountId(), last.participantId(), last.status(), last.isKilled(),
            pages.stream().flatMap((page) -> page.balances().stream()).toList());
    }

    /** The list of accounts. */
    public static Query<?, ?, List<AccountSummary>> accounts()
    {
        return new Query<AccountListReplyDecoder, AccountSummary, List<AccountSummary>>(
            "the query for the accounts", 0,
            (id, after) -> message(new AccountListQueryEncoder()).correlationId(id).afterAccountId(after),
            new AccountListReplyDecoder(),
            (reply, instruments, rows) ->
            {
                rows.addAll(rowsOf(reply));
                return reply.nextAccountId();
            },
            List::copyOf);
    }

    /** The groups of instruments. */
    public static Query<?, ?, List<InstrumentGroup>> groups()
    {
        return new Query<GroupReplyDecoder, InstrumentGroup, List<InstrumentGroup>>(
            "the query for the groups of instruments", -1,
            (id, after) -> message(new GroupQueryEncoder()).correlationId(id).afterGroupId((int)after),
            new GroupReplyDecoder(),
            (reply, instruments, rows) ->
            {
                for (final GroupReplyDecoder.GroupsDecoder row : reply.groups())
                {
                    rows.add(new InstrumentGroup(row.groupId(), WireEnum.TRADING_PHASE.get(row.phaseRaw()),
                        WireEnum.TRADING_PHASE.get(row.nextPhaseRaw()), row.nextPhaseNs(),
                        row.tradingDate() == 0 ? null : LocalDate.ofEpochDay(row.tradingDate()), row.zone()));
                }
                return reply.nextGroupId();
            },
            List::copyOf);
    }

    /** Every instrument, also the delisted ones; the cache then knows them. */
    public static Query<?, ?, List<ListingStatus>> listings()
    {
        return new Query<InstrumentReplyDecoder, ListingStatus, List<ListingStatus>>(
            "the query for the instruments", 0,
            (id, after) -> message(new InstrumentQueryEncoder()).correlationId(id).afterInstrumentId((int)after),
            new InstrumentReplyDecoder(),
            (reply, instruments, rows) ->
            {
                for (final InstrumentReplyDecoder.InstrumentsDecoder row : reply.instruments())
                {
                    if (row.delisted() == 1 && row.symbol().equals(Symbols.ofSkippedId(row.instrumentId())))
                    {
                        continue;
                    }
                    final int successorId = Math.max(0, row.successorId());
                    rows.add(new ListingStatus(
                        new Listing(row.instrumentId(), successorId == 0 ? row.symbol() : row.formerSymbol(),
                            new Asset(row.baseAssetId(), row.baseSymbol(), row.baseDecimals()),
                            new Asset(row.quoteAssetId(), row.quoteSymbol(), row.quoteDecimals()),
                            row.tickSize(), row.lotSize()),
                        row.delisted() == 1, successorId));
                }
                instruments.update(rows);
                return reply.nextInstrumentId();
            },
            List::copyOf);
    }

    /** The id of what has a symbol, or 0. The function takes the instrument's or the asset's from the reply. */
    public static Query<?, ?, Integer> idOf(final String symbol, final Function<SymbolReplyDecoder, Integer> id)
    {
        return single("the query for the symbol " + symbol,
            (correlationId, after) -> message(new SymbolQueryEncoder()).correlationId(correlationId).symbol(symbol),
            new SymbolReplyDecoder(), id);
    }

    /** When days roll. */
    public static Query<?, ?, Optional<DayRoll>> dayRoll()
    {
        return single("the query for the roll of days",
            (id, after) -> message(new DayRollQueryEncoder()).correlationId(id),
            new DayRollReplyDecoder(),
            (reply) -> reply.secondOfDay() < 0 ? Optional.empty() :
            Optional.of(new DayRoll(LocalTime.ofSecondOfDay(reply.secondOfDay()), ZoneId.of(reply.zone()))));
    }

    /** The newest corporate action. */
    public static Query<?, ?, Optional<CorporateAction>> corporateAction()
    {
        return single("the query for the corporate action",
            (id, after) -> message(new CorporateActionQueryEncoder()).correlationId(id),
            new CorporateActionReplyDecoder(),
            (reply) -> reply.actionId() == 0 ? Optional.empty() :
            Optional.of(new CorporateAction(reply.actionId(), WireEnum.ACTION_TYPE.get(reply.actionTypeRaw()),
            reply.assetId(), reply.newShares(), reply.oldShares(),
            BigDecimal.valueOf(reply.cashAmount(), reply.cashDecimals()), reply.cashAssetId(),
            reply.payerAccountId(), reply.underWay() == 1, reply.lastAccountId(), reply.accountCount(),
            reply.holders(), reply.paidMinor())));
    }

    /** The logged corporate actions behind one. */
    public static Query<?, ?, List<CorporateActionNotice>> corporateActions(final long afterActionId)
    {
        return new Query<ActionLogReplyDecoder, CorporateActionNotice, List<CorporateActionNotice>>(
            "the query for the corporate actions after " + afterActionId, 0,
            (id, after) -> message(new ActionLogQueryEncoder())
                .correlationId(id).afterActionId(Math.max(after, afterActionId)),
            new ActionLogReplyDecoder(),
            (reply, instruments, rows) ->
            {
                for (final ActionLogReplyDecoder.ActionsDecoder row : reply.actions())
                {
                    rows.add(new CorporateActionNotice(row.actionId(), row.beginSeq(), row.endSeq(), row.timeNs(),
                        WireEnum.ACTION_TYPE.get(row.actionTypeRaw()), row.assetId(), row.symbol(),
                        row.newSymbol().isEmpty() ? null : row.newSymbol(), row.newShares(), row.oldShares(),
                        BigDecimal.valueOf(row.cashAmount(), row.cashDecimals()), row.cashAssetId()));
                }
                return reply.nextActionId();
            },
            List::copyOf);
    }

    /** The outside ids by assetId. */
    public static Query<?, ?, Map<Integer, String>> outsideIds()
    {
        return new Query<AssetReplyDecoder, Map.Entry<Integer, String>, Map<Integer, String>>(
            "the query for the outside ids", 0,
            (id, after) -> message(new AssetQueryEncoder()).correlationId(id).afterAssetId((int)after),
            new AssetReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.assets().forEach((row) -> rows.add(Map.entry(row.assetId(), row.outsideId())));
                return reply.nextAssetId();
            },
            (rows) -> rows.stream().filter((row) -> !row.getValue().isEmpty())
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Everybody's fee rates. */
    public static Query<?, ?, FeeTable> feeTable()
    {
        return new Query<FeeTableReplyDecoder, FeeTable, FeeTable>(
            "the query for all fees", 0,
            (id, from) -> message(new FeeTableQueryEncoder()).correlationId(id).fromRow((int)from),
            new FeeTableReplyDecoder(),
            (reply, instruments, pages) ->
            {
                pages.add(new FeeTable(reply.feeAccountId(), rowsOf(reply)));
                return reply.nextRow();
            },
            (pages) -> new FeeTable(pages.get(pages.size() - 1).feeAccountId(),
                pages.stream().flatMap((page) -> page.rates().stream()).toList()));
    }

    static List<FeeRates> rowsOf(final FeeTableReplyDecoder reply)
    {
        final List<FeeRates> rates = new ArrayList<>();
        reply.rates().forEach((row) -> rates.add(new FeeRates(row.participantId(), row.feeClass(),
            row.makerRate(), row.takerRate(), row.auctionRate(), Math.max(0, row.makerRebateRate()))));
        return rates;
    }

    /** Every asset. */
    public static Query<?, ?, List<Asset>> assets()
    {
        return new Query<AssetReplyDecoder, Asset, List<Asset>>(
            "the query for the assets", 0,
            (id, after) -> message(new AssetQueryEncoder()).correlationId(id).afterAssetId((int)after),
            new AssetReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.assets().forEach((row) -> rows.add(new Asset(row.assetId(), row.symbol(), row.decimals())));
                rows.forEach(instruments::update);
                return reply.nextAssetId();
            },
            List::copyOf);
    }

    /** The limits of an account or a participant. */
    public static Query<?, ?, List<RiskLimit>> limits(final Scope scope, final long ownerId)
    {
        return new Query<LimitReplyDecoder, RiskLimit, List<RiskLimit>>(
            "the query for the limits of " + scope + " " + ownerId, 0,
            (id, after) -> message(new LimitQueryEncoder())
                .correlationId(id).ownerId(ownerId).afterRow((int)after).scope(scope),
            new LimitReplyDecoder(),
            (reply, instruments, rows) ->
            {
                for (final LimitReplyDecoder.LimitsDecoder row : reply.limits())
                {
                    rows.add(new RiskLimit(scope, ownerId, WireEnum.LIMIT_TYPE.get(row.limitTypeRaw()),
                        row.instrumentId() == 0 ? null : instruments.require(row.instrumentId()).symbol(),
                        row.value(), row.burst(),
                        row.assetId() <= 0 ? null : instruments.requireAsset(row.assetId()).symbol()));
                }
                return reply.nextRow();
            },
            List::copyOf);
    }

    /** The participant's open orders, of one account or of all (0). */
    public static Query<?, ?, List<OpenOrder>> openOrders(final long accountId)
    {
        return new Query<>(
            "the query for the open orders of " + (accountId == 0 ? "every account" : "account " + accountId), 0,
            (id, after) -> message(new OpenOrdersQueryEncoder()).correlationId(id).accountId(accountId).cursor(after),
            new OrderReplyDecoder(), Queries::readOrders, List::copyOf);
    }

    /** The ids and parties of the participant's open orders that have any. */
    public static Query<?, ?, List<Map.Entry<Long, OrderParties>>> openOrderParties(final long accountId)
    {
        return new Query<>("the query for the parties of the open orders", 0,
            (id, after) -> message(new OpenOrdersQueryEncoder()).correlationId(id).accountId(accountId).cursor(after),
            new OrderReplyDecoder(), Queries::readParties, List::copyOf);
    }

    private static long readParties(
        final OrderReplyDecoder reply, final InstrumentCache unused, final List<Map.Entry<Long, OrderParties>> rows)
    {
        for (final OrderReplyDecoder.OrdersDecoder row : reply.orders())
        {
            if (reply.actingVersion() >= SchemaVersion.ORDER_PARTIES && row.partyMarks() != 0)
            {
                rows.add(Map.entry(row.orderId(), new OrderParties(
                    row.clientCode() | row.decisionMakerCode() << Integer.SIZE,
                    row.executorCode() | row.partyMarks() << Integer.SIZE)));
            }
            row.skipClOrdId();
        }
        return reply.nextCursor();
    }

    /** One open order, by orderId, or by clOrdId where that is 0; the other is empty. */
    public static Query<?, ?, OpenOrder> order(final long orderId, final String clOrdId)
    {
        return new Query<OrderReplyDecoder, OpenOrder, OpenOrder>(
            "the query for order " + (orderId != 0 ? orderId : clOrdId), 0,
            (id, after) -> message(new OrderQueryEncoder()).correlationId(id).orderId(orderId).clOrdId(clOrdId),
            new OrderReplyDecoder(),
            (reply, instruments, rows) ->
            {
                readOrders(reply, instruments, rows);
                return 0;
            },
            (rows) -> rows.isEmpty() ? null : rows.get(0));
    }

    private static long readOrders(
        final OrderReplyDecoder reply, final InstrumentCache instruments, final List<OpenOrder> rows)
    {
        for (final OrderReplyDecoder.OrdersDecoder row : reply.orders())
        {
            rows.add(new OpenOrder(row.orderId(), row.clOrdId(), row.accountId(), row.priceTicks(), row.orderQtyLots(),
                row.cumQtyLots(), row.leavesQtyLots(), row.entryTimeNs(), WireEnum.SIDE.get(row.sideRaw()),
                WireEnum.TIME_IN_FORCE.get(row.timeInForceRaw()), row.stopPriceTicks(), row.displayQtyLots(),
                row.expireTimeNs(), WireEnum.ORD_TYPE.get(row.ordTypeRaw()), row.waiting() == 1, row.heldMinor(),
                instruments.require(row.instrumentId()), Math.max(0, row.exitHeldMinor())));
        }
        return reply.nextCursor();
    }

    /** Everyone who may log on. */
    public static Query<?, ?, List<Participant>> participants()
    {
        return new Query<ParticipantReplyDecoder, Participant, List<Participant>>(
            "the query for the participants", -1,
            (id, after) -> message(new ParticipantQueryEncoder()).correlationId(id).afterParticipantId((int)after),
            new ParticipantReplyDecoder(),
            (reply, instruments, rows) ->
            {
                rows.addAll(rowsOf(reply));
                return reply.nextParticipantId();
            },
            List::copyOf);
    }

    static List<Participant> rowsOf(final ParticipantReplyDecoder reply)
    {
        final List<Participant> rows = new ArrayList<>();
        reply.participants().forEach((row) -> rows.add(new Participant(row.participantId(), row.name(),
            role(row.roleRaw(), row.exactRoleRaw()), row.ofParticipantId(), row.killed() == 1,
            BitSet.valueOf(new long[]{row.connections()}).stream().boxed().toList(), row.disabled() == 1)));
        return List.copyOf(rows);
    }

    static List<AccountSummary> rowsOf(final AccountListReplyDecoder reply)
    {
        final List<AccountSummary> rows = new ArrayList<>();
        reply.accounts().forEach((row) -> rows.add(new AccountSummary(row.accountId(), row.participantId())));
        return List.copyOf(rows);
    }

    private static Role role(final int raw, final int exactRaw)
    {
        return Roles.exact(WireEnum.ROLE.get(raw), WireEnum.ROLE.get(exactRaw));
    }

    /** The API keys that the asker may see. */
    public static Query<?, ?, List<ApiKey>> apiKeys()
    {
        return KeyQueries.after("", Integer.MAX_VALUE);
    }

    /** Who is asking. */
    public static Query<?, ?, Identity> self()
    {
        return single("the query for who is logged on",
            (id, after) -> message(new SelfQueryEncoder()).correlationId(id),
            new SelfReplyDecoder(),
            (reply) -> new Identity(reply.participantId(), reply.name(), role(reply.roleRaw(), reply.exactRoleRaw()),
            reply.ofParticipantId(), reply.timeNs(), reply.eventSeq(), reply.killed() == 1,
            Math.max(0, reply.epoch())));
    }

    /** The venue's id and its restores. */
    public static Query<?, ?, Epochs> epochs()
    {
        return single("the query for the epochs",
            (id, after) -> message(new EpochQueryEncoder()).correlationId(id),
            new EpochReplyDecoder(),
            (reply) ->
            {
                final List<Epochs.Restore> restores = new ArrayList<>();
                reply.restores().forEach((row) -> restores.add(new Epochs.Restore(row.epoch(), row.afterSeq())));
                return new Epochs(reply.venueId(), restores);
            });
    }

    /** The asker's fee rates. */
    public static Query<?, ?, List<FeeRates>> fees()
    {
        return new Query<FeeReplyDecoder, FeeRates, List<FeeRates>>(
            "the query for the fees", 0,
            (id, after) -> message(new FeeQueryEncoder()).correlationId(id),
            new FeeReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.rates().forEach((row) -> rows.add(new FeeRates(reply.participantId(), rows.size(),
                    row.makerRate(), row.takerRate(), row.auctionRate(), Math.max(0, row.makerRebateRate()))));
                return 0;
            },
            List::copyOf);
    }

    /** The asker's tier. */
    public static Query<?, ?, Optional<FeeStanding>> feeStanding()
    {
        return new Query<FeeReplyDecoder, FeeStanding, Optional<FeeStanding>>(
            "the query for the fee tier", 0,
            (id, after) -> message(new FeeQueryEncoder()).correlationId(id),
            new FeeReplyDecoder(),
            (reply, instruments, rows) ->
            {
                if (reply.volumeAssetId() > 0)
                {
                    final Asset asset = instruments.requireAsset(reply.volumeAssetId());
                    rows.add(new FeeStanding(reply.tier(), asset, asset.toDecimal(reply.volumeMinor()),
                        reply.nextTierVolumeMinor() == 0 ? null : asset.toDecimal(reply.nextTierVolumeMinor())));
                }
                return 0;
            },
            (rows) -> rows.stream().findFirst());
    }

    /** The rates of all tiers. */
    public static Query<?, ?, FeeTiers> feeTiers()
    {
        return new Query<FeeTierReplyDecoder, FeeTiers, FeeTiers>(
            "the query for the fee tiers", 0,
            (id, after) -> message(new FeeTierQueryEncoder()).correlationId(id),
            new FeeTierReplyDecoder(),
            (reply, instruments, pages) ->
            {
                final List<FeeTier> rows = new ArrayList<>();
                reply.rates().forEach((row) -> rows.add(new FeeTier(
                    instruments.requireAsset(reply.assetId()).toDecimal(row.volumeMinor()),
                    new FeeRates(GavelOperator.NO_PARTICIPANT, row.feeClass(), row.makerRate(), row.takerRate(),
                    row.auctionRate(), row.makerRebateRate()))));
                pages.add(
                    new FeeTiers(rows.isEmpty() ? null : instruments.requireAsset(reply.assetId()).symbol(), rows));
                return 0;
            },
            (pages) -> pages.get(0));
    }

    /** The calendar of a group. */
    public static Query<?, ?, Optional<TradingHours>> tradingHours(final int groupId)
    {
        return single("the query for the calendar of group " + groupId,
            (id, after) -> message(new CalendarQueryEncoder()).correlationId(id).groupId(groupId),
            new CalendarReplyDecoder(),
            (reply) -> reply.weekdays() == 0 ? Optional.empty() : Optional.of(tradingHours(reply)));
    }

    private static TradingHours tradingHours(final CalendarReplyDecoder reply)
    {
        final Set<DayOfWeek> weekdays = EnumSet.allOf(DayOfWeek.class);
        weekdays.removeIf((day) -> (reply.weekdays() & 1 << day.ordinal()) == 0);
        final SortedSet<LocalDate> holidays = new TreeSet<>();
        final SortedMap<LocalDate, LocalTime> halfDays = new TreeMap<>();
        for (final CalendarReplyDecoder.DaysDecoder day : reply.days())
        {
            if (day.closingAuctionSecond() == 0)
            {
                holidays.add(LocalDate.ofEpochDay(day.date()));
            }
            else
            {
                halfDays.put(LocalDate.ofEpochDay(day.date()), LocalTime.ofSecondOfDay(day.closingAuctionSecond()));
            }
        }
        final TradingHours.Times times = new TradingHours.Times(
            LocalTime.ofSecondOfDay(reply.preOpenSecond()), LocalTime.ofSecondOfDay(reply.openingAuctionSecond()),
            LocalTime.ofSecondOfDay(reply.continuousSecond()), LocalTime.ofSecondOfDay(reply.closingAuctionSecond()),
            LocalTime.ofSecondOfDay(reply.postCloseSecond()), LocalTime.ofSecondOfDay(reply.closedSecond()));
        return new TradingHours(ZoneId.of(reply.zone()), times, weekdays, holidays, halfDays);
    }

    /** How every instrument trades. */
    public static Query<?, ?, TradingStates> tradingStates()
    {
        return new Query<TradingStateReplyDecoder, TradingStates, TradingStates>(
            "the query for how the instruments trade", 0,
            (id, after) -> message(new TradingStateQueryEncoder()).correlationId(id).afterInstrumentId((int)after),
            new TradingStateReplyDecoder(),
            (reply, instruments, pages) ->
            {
                final List<TradingState> states = new ArrayList<>();
                for (final TradingStateReplyDecoder.InstrumentsDecoder row : reply.instruments())
                {
                    final Listing instrument = instruments.require(row.instrumentId());
                    if (row.delisted() == 1)
                    {
                        continue;
                    }
                    states.add(new TradingState(instrument, row.groupId(), row.feeClass(),
                        WireEnum.TRADING_PHASE.get(row.phaseRaw()), row.phaseUntilNs(), row.halted() == 1,
                        row.referencePriceTicks(), row.lastPriceTicks(), row.staticBandBps(), row.dynamicBandBps(),
                        row.pauseNs()));
                }
                pages.add(new TradingStates(reply.marketHalted() == 1, reply.marketKilled() == 1, states));
                return reply.nextInstrumentId();
            },
            (pages) -> new TradingStates(
                pages.get(pages.size() - 1).isMarketHalted(), pages.get(pages.size() - 1).isMarketKilled(),
                pages.stream().flatMap((page) -> page.instruments().stream()).toList()));
    }

    /** A query whose answer is one message. */
    static <D extends MessageDecoderFlyweight, T> Query<D, T, T> single(
        final String description, final Query.Question question, final D decoder, final Function<D, T> answer)
    {
        return new Query<D, T, T>(description, 0, question, decoder, (reply, instruments, rows) ->
        {
            rows.add(answer.apply(reply));
            return 0;
        }, (rows) -> rows.get(0));
    }
}
