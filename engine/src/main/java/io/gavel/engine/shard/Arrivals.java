package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.RequestKeys;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.*;
import io.gavel.venue.Feature;

import static io.gavel.schema.RejectReason.*;

/** On the target of a move: takes over the state that no operator's command can set. Each step is safe to repeat. */
public record Arrivals(CommandContext context, Venue venue)
{
    private static final int ID_BITS = 53;

    public Arrivals(final CommandContext context)
    {
        this(context, context.venue);
    }

    /** Emits DayStatistics, where the day has had trades. */
    public void onTrading(final TakeOverTradingDecoder terms)
    {
        final Instrument instrument = venue.instruments().get(terms.instrumentId());
        final boolean isInRange = 0 == (terms.lastMatchId() | terms.lastActionId() | terms.volumeLots()) >>> ID_BITS;
        if (!context.answer(0, isInRange && isArriving(instrument) ? takeDay(terms, instrument) : MALFORMED_COMMAND))
        {
            return;
        }
        final long ownUntilNs =
            venue.behaviour().has(Feature.KEPT_REOPENINGS) ? instrument.trading().pausedUntilNs : 0;
        instrument.trading().pausedUntilNs = Math.max(ownUntilNs, terms.pausedUntilNs());
        venue.assets().actionLog().onMoved(instrument.baseAssetId(), terms.lastActionId());
        if (0 != terms.lastMatchId())
        {
            venue.lineage().skipTradeIds(venue.shards().get(0).venueId, venue.matchId(), terms.lastMatchId());
        }
        if (0 != instrument.trading().day().openTicks())
        {
            context.events.dayStatistics(instrument, instrument.trading().isDayOver);
        }
    }

    private RejectReason takeDay(final TakeOverTradingDecoder terms, final Instrument instrument)
    {
        if (!instrument.trading().isDayOver && terms.tradingDate() != instrument.trading().tradingDate)
        {
            return NONE;
        }
        try
        {
            instrument.trading().day().restore(terms.openTicks(), terms.highTicks(), terms.lowTicks(),
                terms.closeTicks(), terms.volumeLots(), terms.turnoverHigh(), terms.turnoverLow(), terms.tradeCount());
            instrument.trading().tradingDate = terms.tradingDate();

            return NONE;
        }
        catch (final InvariantViolation noDayHasSuchFigures)
        {
            return MALFORMED_COMMAND;
        }
    }

    /** Other shards get this too, above all a new one. */
    public void onHistory(final TakeOverHistoryDecoder history)
    {
        final long actionId = history.actionId();
        final boolean isValid = 0 == actionId || 0 == actionId >>> ID_BITS && venue.assets().exists(history.assetId());
        if (context.answer(0, isValid ? NONE : MALFORMED_COMMAND))
        {
            venue.assets().actionLog().onMoved(history.assetId(), actionId);
            venue.tradingDate(Math.max(venue.tradingDate(), history.tradingDate()));
        }
    }

    public void onTraded(final TakeOverTradedDecoder traded)
    {
        final boolean isOfAccount = Scope.ACCOUNT.value() == traded.scopeRaw();
        final Exposures used = isOfAccount ? venue.accountExposures() : venue.participantExposures();
        final boolean notesInherited = venue.behaviour().has(Feature.WORTH_LIMITS);
        final boolean hasRows = notesInherited ? used.liveRows() + 2 <= used.rowsMax() : used.hasRoom();
        final RejectReason reason =
            !(isOfAccount ? venue.accounts().ids() : venue.participants().ids()).has(traded.ownerId()) ?
                SHARD_NOT_READY :
            !isArriving(venue.instruments().get(traded.instrumentId())) ||
                traded.lots() < 0 || traded.notionalMinor() < 0 ? MALFORMED_COMMAND :
            hasRows && context.hasRoomFor(Table.EXPOSURES, Table.EXPOSURE_BYTES) ? NONE : TOO_MANY;
        if (context.answer(0, reason) && isSameDay())
        {
            used.restoreDay(
                used.obtain(traded.ownerId(), traded.instrumentId()), traded.lots(), traded.notionalMinor());
            if (notesInherited)
            {
                final int row = used.obtain(traded.ownerId(), traded.instrumentId() | Exposures.INHERITED);
                used.restoreDay(row, 0, traded.notionalMinor());
            }
        }
    }

    public void onIds(final TakeOverIdsDecoder ids)
    {
        final boolean hasRoom = context.hasRoomFor(Table.CL_ORD_IDS, IdTable.BUCKET_BYTES);
        if (context.answer(0, hasRoom ? NONE : TOO_MANY) && isSameDay())
        {
            ids.entries().forEach((entry) -> venue.participants().movedIds().add(entry.key(), entry.bits()));
            for (final Instrument arriving : venue.instruments().listedAnywhere(venue.shards().movingAssetId))
            {
                arriving.trading().hasNewerIds = true;
            }
        }
    }

    public void onRequest(final TakeOverRequestDecoder request)
    {
        final RequestKeys keys = venue.shards().movedKeys;
        final RejectReason reason = request.movedKey() <= 0 ? MALFORMED_COMMAND :
            keys.contains(request.movedKey()) ? RejectReason.ALREADY_SO :
            context.hasRoomFor(Table.REFERENCE_DATA, Table.REQUEST_KEY_BYTES) ? NONE : TOO_MANY;
        if (context.answer(0, reason))
        {
            keys.add(request.movedKey(), request.digest(), request.resultId());
        }
    }

    private boolean isArriving(final Instrument instrument)
    {
        return null != instrument && venue.shards().isArriving(instrument.baseAssetId());
    }

    // Only the source knows whether a new day concerns its instrument. Older rules took that for granted.
    private boolean isSameDay()
    {
        return venue.behaviour().has(Feature.MOVED_REQUESTS) || venue.day() == venue.shards().arrivalDay;
    }
}
