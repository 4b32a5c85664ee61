package io.gavel.reporter.compliance;

import io.gavel.client.query.WireEnum;
import io.gavel.events.TypedEvents;
import io.gavel.reporter.report.DiskSort;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.*;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Examines a day's events. Only the participants and accounts of the selection are suspects: the rest is market. */
final class Watch
{
    private final Selection selection;
    private final IntPredicate instruments;
    private final Thresholds thresholds;
    private final int conductsMax;
    private final Int2ObjectHashMap<Market> markets = new Int2ObjectHashMap<>();
    // By instrument and participant.
    private final Long2ObjectHashMap<Conduct> conducts = new Long2ObjectHashMap<>();
    // The reports of the pairs beyond those, under the same keys.
    private final DiskSort deferred = new DiskSort();
    private final int ordersMax;
    private Layering layering;
    private Execution previous = new Execution();
    private long icebergId;
    private long peakLots;
    private long unexamined;
    private long timeNs;
    // Of close-day; 0 before it.
    private long closedNs;
    private boolean seesMarket;

    private static final class Market
    {
        private final Conduct.Sizes sizes = new Conduct.Sizes();
        private final Close close;
        private boolean hasCalendar;

        private Market(final Close close)
        {
            this.close = close;
        }
    }

    /** Who had the first side of a trade. The second follows at once. */
    private static final class Execution
    {
        private long matchId;
        private int participantId;
        private long accountId;
        private long orderId;
        private Conduct conduct;
    }

    Watch(final Selection selection, final Thresholds thresholds, final int conductsMax, final int ordersMax)
    {
        this.selection = selection;
        this.thresholds = thresholds;
        this.conductsMax = conductsMax;
        this.ordersMax = ordersMax;
        instruments = selection.instruments();
        layering = new Layering(thresholds, ordersMax);
    }

    /** What it listens to. */
    TypedEvents events()
    {
        return new TypedEvents()
            .on(new ExecutionReportDecoder(), this::onReport)
            .on(new OrderTermsDecoder(), this::onTerms)
            .on(new TradingPhaseChangedDecoder(), this::onPhase)
            .on(new DayStatisticsDecoder(), this::onStatistics)
            .on(new InstrumentAdjustedDecoder(),
                event -> market(event.instrumentId()).close.onAdjusted(event.lastPriceTicks()))
            .on(new DayClosedDecoder(), closed -> closedNs = closed.timeNs())
            .on(new AdminReportDecoder(), this::onAdminReport);
    }

    /** Says whether the next day's events are all of them. If not, it judges no close. */
    void seesMarket(final boolean seesAll)
    {
        seesMarket = seesAll;
    }

    /** By instrument and participant. No more events may come before {@link #clear()}. */
    void conducts(final Consumer<Conduct> consumer)
    {
        final DiskSort.Cursor<Deferred> reports = deferred.sorted(row -> Deferred.of(row.getBytes(2)));
        for (final long key : conducts.keySet().stream().sorted().toList())
        {
            while (null != reports.peek() && key(reports.peek().report()) < key)
            {
                consumer.accept(examineNextPair(reports));
            }
            consumer.accept(conducts.get(key));
        }
        while (null != reports.peek())
        {
            consumer.accept(examineNextPair(reports));
        }
    }

    private Conduct examineNextPair(final DiskSort.Cursor<Deferred> reports)
    {
        final ExecutionReportDecoder first = reports.peek().report();
        final Conduct conduct = newConduct(first);
        final Close close = market(first.instrumentId()).close;
        unexamined = unexamined();
        layering = new Layering(thresholds, ordersMax);
        previous = new Execution();
        reports.takeWhile(each -> key(each.report()) == key(first), each ->
        {
            if (ExecType.TRADE == each.report().execType())
            {
                close.onPastTrade(conduct, each.report(), each.sliceNumber());
                findSelfTrade(conduct, each.report());
            }
            follow(conduct, each.report(), each.marketSizes(), each.peakLots());
        });
        close.judgePast();
        return conduct;
    }

    /** Events of orders that there was no room to examine. */
    long unexamined()
    {
        return unexamined + layering.unfollowed();
    }

    /** Begins anew. */
    void clear()
    {
        markets.clear();
        conducts.clear();
        deferred.close();
        layering.clear();
        previous = new Execution();
        unexamined = 0;
        closedNs = 0;
    }

    /** The ledger's day is over. That is the close of the instruments that have no calendar. */
    void onDayOver(final int dayId)
    {
        final long closeNs = 0 != closedNs ? closedNs :
            selection.view().catalog(dayId + 1).dayEndNs(Math.max(timeNs, selection.day(dayId).beginNs()));
        markets.values().stream().filter(market -> !market.hasCalendar).forEach(market -> market.close.judge(closeNs));
    }

    private Market market(final int instrumentId)
    {
        return markets.computeIfAbsent(instrumentId, absent -> new Market(new Close(thresholds)));
    }

    private void onTerms(final OrderTermsDecoder terms)
    {
        icebergId = terms.orderId();
        peakLots = terms.displayQtyLots();
    }

    private void onPhase(final TradingPhaseChangedDecoder event)
    {
        final Market market = market(event.instrumentId());
        market.hasCalendar |= PhaseReason.SCHEDULE == event.reason();
        if (TradingPhase.CLOSING_AUCTION == event.phase())
        {
            market.close.onClosingAuction(event.timeNs());
        }
        else if (TradingPhase.CONTINUOUS == event.phase())
        {
            market.close.onContinuous();
        }
    }

    private void onStatistics(final DayStatisticsDecoder event)
    {
        if (1 == event.isFinal())
        {
            market(event.instrumentId()).close.judge(event.timeNs());
        }
    }

    private void onAdminReport(final AdminReportDecoder report)
    {
        if (CloseDayDecoder.TEMPLATE_ID == report.commandTemplateId() &&
            RejectReason.NONE.value() == report.rejectReasonRaw())
        {
            closedNs = report.timeNs();
        }
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        final ExecType type = WireEnum.EXEC_TYPE.get(report.execTypeRaw());
        if (!changesOrder(type) || !instruments.test(report.instrumentId()))
        {
            return;
        }
        timeNs = report.timeNs();
        final Market market = market(report.instrumentId());
        final boolean isSuspect = selection.includes(report.participantId(), report.accountId(), timeNs);
        final Conduct conduct = isSuspect ? conduct(report) : null;
        final long ownPeakLots = icebergId == report.orderId() ? peakLots : 0;
        if (ExecType.NEW == type)
        {
            market.sizes.add(Math.log(report.orderQtyLots()));
        }
        else if (ExecType.TRADE == type)
        {
            if (seesMarket)
            {
                market.close.onTrade(conduct, report);
            }
            findSelfTrade(conduct, report);
        }
        if (null != conduct)
        {
            follow(conduct, report, market.sizes, ownPeakLots);
        }
        else if (isSuspect)
        {
            final long sliceNumber = market.close.sliceNumber();
            deferred.add(key(report), new Deferred(report, market.sizes, sliceNumber, ownPeakLots).bytes());
        }
    }

    private static boolean changesOrder(final ExecType type)
    {
        return switch (type)
        {
            case NEW, REPLACED, TRADE, CANCELED, EXPIRED, RESTATED, TRIGGERED -> true;
            default -> false;
        };
    }

    private static long key(final ExecutionReportDecoder report)
    {
        return (long)report.instrumentId() << Integer.SIZE | report.participantId();
    }

    // Null where there is no room for it.
    private Conduct conduct(final ExecutionReportDecoder report)
    {
        Conduct conduct = conducts.get(key(report));
        if (null == conduct && conducts.size() < conductsMax)
        {
            conduct = newConduct(report);
            conducts.put(key(report), conduct);
        }
        return conduct;
    }

    private Conduct newConduct(final ExecutionReportDecoder report)
    {
        return new Conduct(report.participantId(), selection.participant(report.participantId(), report.timeNs()),
            selection.catalog().instrument(report.instrumentId()), report.timeNs());
    }

    private void follow(
        final Conduct conduct, final ExecutionReportDecoder report, final Conduct.Sizes market, final long ownPeakLots)
    {
        final ExecType type = report.execType();
        if (ExecType.NEW == type)
        {
            conduct.sizes.add(Math.log(report.orderQtyLots()));
        }
        final CancelReason reason = WireEnum.CANCEL_REASON.get(report.cancelReasonRaw());
        conduct.count(report, type, reason);
        if (ExecType.NEW == type || ExecType.REPLACED == type)
        {
            layering.onPlaced(conduct, report, ownPeakLots);
            return;
        }
        layering.onLess(conduct, report, type, reason);
        if (ExecType.TRADE == type)
        {
            layering.onTrade(conduct, report, market);
        }
    }

    private void findSelfTrade(final Conduct conduct, final ExecutionReportDecoder report)
    {
        final Conduct suspect = null != conduct ? conduct : previous.conduct;
        if (previous.matchId == report.matchId() && previous.participantId == report.participantId() && null != suspect)
        {
            final boolean isOneAccount = previous.accountId == report.accountId();
            final Finding finding = suspect.finding(
                isOneAccount ? Finding.Type.SELF_TRADE_ACCOUNT : Finding.Type.SELF_TRADE_PARTICIPANT, report.timeNs());
            finding.add(previous.orderId);
            finding.add(report.orderId());
            if (1 == ++finding.cases)
            {
                finding.why = "Its account %s traded %s at %s with %s, in trade %s.".formatted(report.accountId(),
                    suspect.quantity(report.lastQtyLots()), suspect.price(report.lastPxTicks()),
                    isOneAccount ? "itself" : "its account " + previous.accountId, report.matchId());
            }
        }
        previous.matchId = report.matchId();
        previous.participantId = report.participantId();
        previous.accountId = report.accountId();
        previous.orderId = report.orderId();
        previous.conduct = conduct;
    }
}
