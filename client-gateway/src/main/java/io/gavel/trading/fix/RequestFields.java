package io.gavel.trading.fix;

import io.gavel.trading.service.Listings;
import io.gavel.venue.Listing;
import quickfix.field.BeginString;
import quickfix.field.Currency;
import quickfix.field.ExDestination;
import quickfix.field.ExecInst;
import quickfix.field.MarketID;
import quickfix.field.MaxShow;
import quickfix.field.MsgType;
import quickfix.field.NoSecurityAltID;
import quickfix.field.NoTradingSessions;
import quickfix.field.OrderQty;
import quickfix.field.SecurityAltID;
import quickfix.field.SecurityAltIDSource;
import quickfix.field.SecurityID;
import quickfix.field.SecurityIDSource;
import quickfix.field.SettlCurrency;
import quickfix.field.Symbol;
import quickfix.field.SymbolSfx;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import static java.util.Map.entry;

/** Sorts each field of a request: it is honoured, it changes nothing, or the request is refused by its name. */
final class RequestFields
{
    /** What the gateway acts on, or checks against the order, by MsgType. */
    static final Map<String, Set<Integer>> HONOURED = Map.of(
        MsgType.NEW_ORDER_SINGLE, Set.of(1, 11, 15, 18, 38, 40, 44, 54, 55, 59, 99, 110, 111, 126, 152, 168, 432, 1138,
            20004, 20005, 20006, 20007, 20008, 20009, 20010, 20011, 20012, 20013, 20016, 20017, 20018),
        MsgType.ORDER_CANCEL_REPLACE_REQUEST, Set.of(1, 11, 15, 18, 37, 38, 40, 41, 44, 54, 55, 59, 99, 110, 111, 126,
            168, 432, 1138, 20004, 20005, 20006, 20007, 20016, 20017, 20018),
        MsgType.ORDER_CANCEL_REQUEST, Set.of(1, 11, 37, 41, 54, 55),
        MsgType.ORDER_STATUS_REQUEST, Set.of(1, 11, 37, 54, 55, 790),
        MsgType.ORDER_MASS_CANCEL_REQUEST, Set.of(11, 54, 55, 530),
        MsgType.ORDER_MASS_STATUS_REQUEST, Set.of(1, 54, 55, 584, 585),
        MsgType.MARKET_DATA_REQUEST, Set.of(55, 146, 262, 263, 264, 265, 266, 267, 269),
        MsgType.SECURITY_LIST_REQUEST, Set.of(55, 320, 559),
        MsgType.SECURITY_DEFINITION_REQUEST, Set.of(55, 320, 321),
        MsgType.TRADING_SESSION_STATUS_REQUEST, Set.of(263, 335));

    /**
     * What changes nothing of how an order trades: texts, times, the units of fields that are checked, and what tells
     * of the issuer or the sender. {@link PartyFields} records some of the last.
     */
    static final Set<Integer> INERT = Set.of(21, 22, 47, 58, 60, 75, 76, 77, 106, 107, 109, 140, 204, 207, 225, 229,
        255, 348, 349, 350, 351, 354, 355, 376, 377, 453, 456, 470, 471, 472, 479, 481, 526, 528, 529, 581, 582, 583,
        586, 660, 768, 1028, 1029, 1030, 1032, 1091, 1133, 1724, 2593, 8015, 20019);

    /** A cancel repeats the order's size, and ends all that is left. */
    static final Set<Integer> INERT_IN_CANCEL = Set.of(38, 152);

    private static final String ZERO = "0*+\\.?0*";
    private static final String ONE = "1(\\.0*)?";

    /** Patterns of the values that say what the venue does anyway. */
    private static final Map<Integer, String> USUAL = Map.ofEntries(
        entry(12, ZERO), entry(13, "[1-6]"), entry(63, "0|1"), entry(81, "0"), entry(114, "N"), entry(121, "N"),
        entry(152, ZERO), entry(167, "CS|FOR|FXSPOT|NONE"), entry(192, ZERO), entry(202, ZERO), entry(203, "0"),
        entry(211, ZERO), entry(223, ZERO), entry(228, ONE), entry(231, ONE), entry(263, "0"), entry(336, "1"),
        entry(338, "1"), entry(339, "3"), entry(388, "0"), entry(389, ZERO), entry(423, "2"), entry(427, "0"),
        entry(460, "4|5"), entry(461, "E.*"), entry(468, "1"), entry(480, "M|N|O"), entry(497, "N"), entry(544, "1"),
        entry(546, "1"), entry(547, "N"), entry(589, "0"), entry(590, "0"), entry(640, ZERO), entry(775, "0"),
        entry(815, "0"), entry(854, "0"), entry(965, "1"), entry(1070, "1"), entry(1083, "2"), entry(1084, "1"),
        entry(1092, "0"), entry(1193, "P"));

    /** Groups that ask for no more than the fields of their entries do. */
    private static final Set<Integer> LISTS = Set.of(NoTradingSessions.FIELD, NoSecurityAltID.FIELD);

    private final Listings listings;
    private final SecurityIds ids;
    private final SessionDefinition session;

    RequestFields(final Listings listings, final SecurityIds ids, final SessionDefinition session)
    {
        this.ids = ids;
        this.listings = listings;
        this.session = session;
    }

    /** Why the request can't be done as it is written; empty where it can. It may wait for the venue's listings. */
    Optional<String> refusal(final Incoming request)
    {
        final String instructions = text(request.body(), ExecInst.FIELD);
        if (session.cancelOnDisconnectSeconds != 0 && (instructions.contains("H") || instructions.contains("n")))
        {
            return Optional.of("ExecInst (18) H and n are not supported: this session cancels on disconnect");
        }
        return SessionFields.refusal(request).map(Exception::getMessage)
            .or(() -> refusal(request, request.body(), null));
    }

    private Optional<String> refusal(final Incoming request, final Fields fields, final String outerSymbol)
    {
        final String type = request.type();
        final String symbol = fields.text(Symbol.FIELD, outerSymbol);
        final Set<Integer> honoured = HONOURED.get(type);
        for (int i = 0; i < fields.size(); i++)
        {
            final int tag = fields.tagAt(i);
            final List<Fields> entries = fields.entries(tag);
            if (honoured.contains(tag) || !entries.isEmpty() && LISTS.contains(tag))
            {
                for (final Fields entry : entries)
                {
                    final Optional<String> refusal = refusal(request, entry, symbol);
                    if (refusal.isPresent())
                    {
                        return refusal;
                    }
                }
            }
            else if (!isInert(type, tag) && !asksForNothing(request, fields, tag, symbol))
            {
                return Optional.of(name(request, tag) + " (" + tag + ") " + advice(tag));
            }
        }
        return Optional.empty();
    }

    private static String advice(final int tag)
    {
        return switch (tag)
        {
            // Without its suffix, the symbol of a preferred share is that of the common one.
            case SymbolSfx.FIELD -> "is not supported: put the whole symbol into Symbol (55)";
            case SecurityID.FIELD, SecurityAltID.FIELD -> "is not an id that the venue has for Symbol (55)";
            case Currency.FIELD, SettlCurrency.FIELD -> "is not the quote asset of Symbol (55)";
            case ExDestination.FIELD, MarketID.FIELD -> "is not the venue's CompID: give that, or leave it out";
            case MaxShow.FIELD -> "below OrderQty is not supported: use MaxFloor (111)";
            default -> "is not supported" + (USUAL.containsKey(tag) ? " with this value" : "") + ": leave it out";
        };
    }

    private static boolean isInert(final String type, final int tag)
    {
        return INERT.contains(tag) || INERT_IN_CANCEL.contains(tag) && MsgType.ORDER_CANCEL_REQUEST.equals(type);
    }

    private boolean asksForNothing(final Incoming request, final Fields fields, final int tag, final String symbol)
    {
        final String value = text(fields, tag);
        return switch (tag)
        {
            case SecurityID.FIELD -> isIdOf(symbol, value, text(fields, SecurityIDSource.FIELD));
            case SecurityAltID.FIELD -> isIdOf(symbol, value, text(fields, SecurityAltIDSource.FIELD));
            case Currency.FIELD, SettlCurrency.FIELD ->
                instrument(symbol).filter(each -> each.quote().symbol().equals(value)).isPresent();
            case ExDestination.FIELD, MarketID.FIELD -> value.equals(session.venueCompId);
            case MaxShow.FIELD -> fields.has(OrderQty.FIELD) &&
                OrderTerms.decimal(fields, tag).compareTo(OrderTerms.decimal(fields, OrderQty.FIELD)) >= 0;
            default -> USUAL.containsKey(tag) ? value.matches(USUAL.get(tag)) : isEmptyGroup(name(request, tag), value);
        };
    }

    /** Only its name tells the count of a group in FIX 4.2. */
    private static boolean isEmptyGroup(final String name, final String value)
    {
        return "0".equals(value) && name != null && name.matches("No[A-Z].*");
    }

    private boolean isIdOf(final String symbol, final String id, final String source)
    {
        return id.equals(symbol) || instrument(symbol).filter(each -> ids.isIdOf(each, id, source)).isPresent();
    }

    private Optional<Listing> instrument(final String symbol)
    {
        return Optional.ofNullable(symbol).filter(Request::isGiven).map(listings::find).map(LinkLoop::await);
    }

    private static String name(final Incoming request, final int tag)
    {
        return FixVersion.of(text(request.header(), BeginString.FIELD)).dictionary().getFieldName(tag);
    }

    private static String text(final Fields fields, final int tag)
    {
        return fields.text(tag, "");
    }
}
