package io.gavel.trading.fix;

import io.gavel.venue.Listing;
import quickfix.FieldNotFound;
import quickfix.FixVersions;
import quickfix.Message;
import quickfix.field.BeginString;
import quickfix.field.Currency;
import quickfix.field.LastFragment;
import quickfix.field.MinPriceIncrement;
import quickfix.field.MinTradeVol;
import quickfix.field.MsgType;
import quickfix.field.NoRelatedSym;
import quickfix.field.RoundLot;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SecurityReqID;
import quickfix.field.SecurityRequestResult;
import quickfix.field.SecurityRequestType;
import quickfix.field.SecurityResponseID;
import quickfix.field.SecurityResponseType;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TotNoRelatedSym;

import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** The instruments of the venue, as FIX lists them. */
final class Securities
{
    private static final int FRAGMENT_SIZE = 100;
    private static final int HEAD_BYTES = 512;
    private static final int ENTRY_BYTES = 200;

    private Securities()
    {
    }

    /** Answers a SecurityListRequest with one or more fragments, each of at most so many bytes. */
    static void list(final Message request, final List<Listing> all, final int bytesMax, final Consumer<Outgoing> out)
        throws FieldNotFound
    {
        final int type = request.getInt(SecurityListRequestType.FIELD);
        final boolean isServed =
            SecurityListRequestType.SYMBOL == type || SecurityListRequestType.ALL_SECURITIES == type;
        final boolean isNarrowed = SecurityListRequestType.SYMBOL == type ||
            request.getOptionalString(Symbol.FIELD).filter(Request::isGiven).isPresent();
        final List<Listing> found = !isServed ? List.of() : isNarrowed ? named(request, all) : all;
        final boolean isFix50 = FixVersions.BEGINSTRING_FIXT11.equals(request.getHeader().getString(BeginString.FIELD));
        final int size = Math.min(FRAGMENT_SIZE, (bytesMax - HEAD_BYTES) / ENTRY_BYTES);
        for (int from = 0; from < Math.max(1, found.size()); from += size)
        {
            final int to = Math.min(found.size(), from + size);
            final Outgoing list = answer(MsgType.SECURITY_LIST, request, found.size());
            list.set(SecurityRequestResult.FIELD, !isServed ? SecurityRequestResult.INVALID_OR_UNSUPPORTED_REQUEST :
                found.isEmpty() ? SecurityRequestResult.NO_INSTRUMENTS_FOUND :
                SecurityRequestResult.VALID_REQUEST);
            list.set(LastFragment.FIELD, to == found.size());
            found.subList(from, to)
                .forEach(instrument -> list.addEntry(NoRelatedSym.FIELD, entry(instrument, isFix50)));
            out.accept(list);
        }
    }

    /** Answers a SecurityDefinitionRequest of FIX 4.2, which has no lists, with one message for each instrument. */
    static void define(final Message request, final List<Listing> all, final Consumer<Outgoing> out)
        throws FieldNotFound
    {
        final boolean isServed =
            SecurityRequestType.REQUEST_LIST_SECURITIES == request.getInt(SecurityRequestType.FIELD);
        final List<Listing> found = isServed ? named(request, all) : List.of();
        if (found.isEmpty())
        {
            final Outgoing none = answer(MsgType.SECURITY_DEFINITION, request, 0);
            none.set(SecurityResponseType.FIELD, SecurityResponseType.CANNOT_MATCH_SELECTION_CRITERIA);
            none.set(Text.FIELD, isServed ? "no such instrument is listed" : "expected SecurityRequestType=3");
            out.accept(none);
        }
        for (final Listing instrument : found)
        {
            final Outgoing definition = answer(MsgType.SECURITY_DEFINITION, request, found.size());
            definition.set(SecurityResponseType.FIELD, SecurityResponseType.LIST_OF_SECURITIES_RETURNED_PER_REQUEST);
            definition.set(Symbol.FIELD, instrument.symbol());
            definition.set(Currency.FIELD, instrument.quote().symbol());
            definition.set(Text.FIELD, steps(instrument));
            out.accept(definition);
        }
    }

    private static List<Listing> named(final Message request, final List<Listing> all)
    {
        return request.getOptionalString(Symbol.FIELD)
            .map(symbol -> all.stream().filter(each -> each.symbol().equals(symbol)).toList()).orElse(all);
    }

    private static Outgoing answer(final String type, final Message request, final int total) throws FieldNotFound
    {
        final Outgoing answer = new Outgoing(type);
        answer.set(SecurityReqID.FIELD, request.getString(SecurityReqID.FIELD));
        answer.set(SecurityResponseID.FIELD, UUID.randomUUID().toString());
        answer.set(TotNoRelatedSym.FIELD, total);
        return answer;
    }

    /** The versions order the fields differently. */
    private static FieldWriter entry(final Listing instrument, final boolean isFix50)
    {
        final FieldWriter entry = new FieldWriter();
        entry.set(Symbol.FIELD, instrument.symbol());
        if (isFix50)
        {
            entry.set(MinPriceIncrement.FIELD, instrument.tick());
            entry.set(MinTradeVol.FIELD, instrument.lot());
            entry.set(RoundLot.FIELD, instrument.lot());
            entry.set(Currency.FIELD, instrument.quote().symbol());
        }
        else
        {
            entry.set(Currency.FIELD, instrument.quote().symbol());
            entry.set(RoundLot.FIELD, instrument.lot());
            entry.set(MinTradeVol.FIELD, instrument.lot());
        }
        entry.set(Text.FIELD, steps(instrument));
        return entry;
    }

    /** Only FIX 5.0 has tags for both. */
    private static String steps(final Listing instrument)
    {
        return "tick " + instrument.tick().toPlainString() + " lot " + instrument.lot().toPlainString();
    }
}
