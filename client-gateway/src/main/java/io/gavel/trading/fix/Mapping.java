package io.gavel.trading.fix;

import io.gavel.schema.ExecType;
import io.gavel.schema.Liquidity;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Kind;
import io.gavel.venue.OrderParties.ShortSale;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The values of one of the venue's enums in one tag. A row has FIX's value and the names that it stands for, of which
 * the first is meant where the value comes in. Of {@code 16/99/0} a version takes the first that its dictionary has.
 * A name goes out as its first row says.
 */
final class Mapping<E extends Enum<E>>
{
    static final Mapping<Side> SIDE = new Mapping<>(Side.class, 54, "1 BUY; 2 SELL; 5 SELL; 6 SELL");
    static final Mapping<ShortSale> SHORT_SALE = new Mapping<>(ShortSale.class, 54, "5 SHORT; 6 SHORT_EXEMPT");
    static final Mapping<Capacity> CAPACITY =
        new Mapping<>(Capacity.class, 528, "A AGENCY; W AGENCY; P PRINCIPAL; G PRINCIPAL; R RISKLESS_PRINCIPAL");
    /** R is read as in OrderCapacity, which took this tag's place. */
    static final Mapping<Capacity> RULE_80A =
        new Mapping<>(Capacity.class, 47, "A AGENCY; W AGENCY; P PRINCIPAL; R RISKLESS_PRINCIPAL");
    static final Mapping<Kind> PARTY_KIND = new Mapping<>(Kind.class, 2376, "22 ALGORITHM; 23 FIRM; 24 PERSON");
    /** FIX 4.2 lacks J, and its reports of such an order have no OrdType. */
    static final Mapping<OrdType> ORD_TYPE = new Mapping<>(OrdType.class, 40,
        "1 MARKET; 2 LIMIT ONE_CANCELS_OTHER; 3 STOP; 4 STOP_LIMIT; J MARKET_IF_TOUCHED LIMIT_IF_TOUCHED");
    static final Mapping<TimeInForce> TIME_IN_FORCE = new Mapping<>(TimeInForce.class, 59,
        "0 DAY; 1 GTC; 2 AT_THE_OPEN; 3 IOC; 4 FOK; 6 GTD; 7/0 AT_THE_CLOSE");
    /** The values are those of SelfMatchPreventionInstruction, which came after these versions. */
    static final Mapping<SelfTradePrevention> SELF_TRADE_PREVENTION =
        new Mapping<>(SelfTradePrevention.class, UserTags.SELF_TRADE_PREVENTION,
        "0 NONE; 1 CANCEL_AGGRESSOR; 2 CANCEL_RESTING; 3 CANCEL_BOTH; 4 DECREMENT_AND_CANCEL");
    static final Mapping<SelfTradeScope> SELF_TRADE_SCOPE =
        new Mapping<>(SelfTradeScope.class, UserTags.SELF_TRADE_SCOPE, "A ACCOUNT; P PARTICIPANT");
    static final Mapping<OrdStatus> ORD_STATUS = new Mapping<>(OrdStatus.class, 39,
        "0 NEW; 1 PARTIALLY_FILLED; 2 FILLED; 4 CANCELED; 8 REJECTED; C EXPIRED");
    /** FIX 4.2 lacks F to I: it repeats OrdStatus, and has ExecTransType. */
    static final Mapping<ExecType> EXEC_TYPE = new Mapping<>(ExecType.class, 150, """
        0 NEW; 4 CANCELED; 5 REPLACED; 8 REJECTED CANCEL_REJECTED REPLACE_REJECTED; C EXPIRED; D RESTATED;
        L/D TRIGGERED; F TRADE; G TRADE_CORRECT; H TRADE_CANCEL; I ORDER_STATUS""");
    static final Mapping<Liquidity> LIQUIDITY = new Mapping<>(Liquidity.class, 851, "1 MAKER; 2 TAKER; 4 AUCTION");
    static final Mapping<TradingPhase> PHASE = new Mapping<>(TradingPhase.class, 340, """
        1 HALTED VOLATILITY_AUCTION; 2 CONTINUOUS; 3 CLOSED POST_CLOSE; 4 PRE_OPEN OPENING_AUCTION;
        5 CLOSING_AUCTION""");
    static final Mapping<RejectReason> ORD_REJ_REASON = new Mapping<>(RejectReason.class, 103, """
        0 NOT_PERMITTED PARTICIPANT_KILLED ACCOUNT_KILLED ACCOUNT_NOT_VERIFIED RESTRICTED_INSTRUMENT
          INSTRUMENT_CHANGED CORPORATE_ACTION_MISSED
          POST_ONLY_WOULD_TRADE NO_REFERENCE_PRICE ORDERS_FULL PRICE_LEVELS_FULL WATCHED_ORDERS_FULL CL_ORD_IDS_FULL
          STOP_WOULD_TRIGGER DISK_FULL;
        1 UNKNOWN_INSTRUMENT INSTRUMENT_DELISTED WRONG_SHARD;
        2 MARKET_CLOSED MARKET_KILLED INSTRUMENT_HALTED SHARD_NOT_READY;
        3 INSUFFICIENT_BALANCE NOTIONAL_OVERFLOW TOO_MANY_OPEN_ORDERS RATE_EXCEEDED ORDER_LOTS_LIMIT
          ORDER_NOTIONAL_LIMIT DAY_LOTS_LIMIT DAY_NOTIONAL_LIMIT POSITION_LIMIT OPEN_ORDERS_LIMIT BALANCE_OVERFLOW
          NEEDS_FUNDS THROTTLED DAY_WORTH_LIMIT OPEN_WORTH_LIMIT TRADER_IN_DEBT;
        4 INVALID_FOR_PHASE;
        5 UNKNOWN_ORDER ORDER_MISMATCH;
        6 DUPLICATE_CL_ORD_ID;
        8 CLIENT_SEQ_TOO_OLD DEADLINE_PASSED DAY_JUST_ENDED;
        11/0 INVALID_SIDE INVALID_ORD_TYPE INVALID_TIME_IN_FORCE INVALID_EXPIRE_TIME INVALID_SELF_TRADE_PREVENTION
          INVALID_POST_ONLY INVALID_PARTIES PARTIES_REQUIRED;
        13/0 INVALID_QUANTITY QUANTITY_NOT_ABOVE_FILLED INVALID_DISPLAY_QTY INVALID_MIN_QTY AMOUNT_TOO_SMALL
          INVALID_AMOUNT;
        15/0 UNKNOWN_ACCOUNT ACCOUNT_NOT_OWNED ACCOUNT_CLOSED;
        16/99/0 PRICE_OUTSIDE_COLLAR;
        18/99/0 INVALID_PRICE INVALID_STOP_PRICE;
        99/0 NONE MALFORMED_COMMAND UNSUPPORTED_VERSION UNKNOWN_PARTICIPANT NOT_RESUMED SESSION_FENCED
          INVALID_CONNECTION CLIENT_SEQ_GAP INVALID_CL_ORD_ID INVALID_TIMEOUT CANCEL_UNDER_WAY INVALID_SYMBOL
          INVALID_SHARD INVALID_LEI
          ASSET_IS_QUOTE ACTION_UNDER_WAY INVALID_RATIO TRADE_BEFORE_SPLIT INVALID_OUTSIDE_ID DUPLICATE_OUTSIDE_ID
          DUPLICATE_SYMBOL UNKNOWN_ASSET INVALID_TICK_SIZE INVALID_LOT_SIZE INVALID_NAME DUPLICATE_NAME
          INVALID_CREDENTIAL INVALID_ROLE TOO_MANY INVALID_DECIMALS INVALID_WHY UNKNOWN_TRADE TRADE_BUSTED
          INVALID_CALENDAR INVALID_GROUP INVALID_PHASE INVALID_COLLAR INVALID_LIMIT INVALID_SCOPE INVALID_FEES
          INVALID_CAPACITY
          NO_FEE_ACCOUNT INVALID_STATUS ACCOUNT_NOT_EMPTY REQUEST_KEY_REUSED NOT_HALTED ALREADY_SO BEHAVIOUR_NOT_NEXT
          BEHAVIOUR_NOT_KNOWN PARTICIPANT_DISABLED LAST_OPERATOR
          FUNDING_NOT_OFFERED INVALID_FUNDING_TERMS INVALID_REFERENCE REFERENCE_REUSED NO_WITHDRAWAL_RIGHT
          UNKNOWN_DESTINATION DESTINATION_TOO_NEW BELOW_MINIMUM WITHDRAWAL_DAY_LIMIT CUSTODIAN_DAY_LIMIT UNKNOWN_PAYMENT
          WRONG_PAYMENT_STATUS NOT_RECONCILED DEPOSIT_BEFORE_SPLIT INVALID_FEE_TIERS""");
    /** Any other reason is 2, the exchange's option. */
    static final Mapping<RejectReason> CXL_REJ_REASON = new Mapping<>(RejectReason.class, 102, """
        0 QUANTITY_NOT_ABOVE_FILLED; 1 UNKNOWN_ORDER; 6/2 DUPLICATE_CL_ORD_ID; 8/2 PRICE_OUTSIDE_COLLAR;
        18/2 INVALID_PRICE INVALID_STOP_PRICE""");

    final Class<E> type;
    final int tag;
    private final Map<E, List<String>> values;
    private final Map<String, E> meanings = new HashMap<>();
    // Each version's values, from its first use.
    private final Map<FixVersion, Map<E, String>> written = new ConcurrentHashMap<>();

    private Mapping(final Class<E> type, final int tag, final String rows)
    {
        this.type = type;
        this.tag = tag;
        values = new EnumMap<>(type);
        for (final String row : rows.split(";"))
        {
            final String[] words = row.strip().split("\\s+");
            final List<String> choices = List.of(words[0].split("/"));
            meanings.put(choices.get(0), Enum.valueOf(type, words[1]));
            Stream.of(words).skip(1).forEach(name -> values.putIfAbsent(Enum.valueOf(type, name), choices));
        }
    }

    /** Null where the tag is not there. An IllegalArgumentException names a value that the venue does not have. */
    E read(final Fields fields)
    {
        final String value = fields.text(tag);
        if (value != null && !meanings.containsKey(value))
        {
            throw new IllegalArgumentException(
                tag + "=" + value + " is not supported: expected one of " + new TreeMap<>(meanings));
        }
        return value == null ? null : meanings.get(value);
    }

    /** Null also for a value that the venue does not have. */
    E find(final Fields fields)
    {
        return meanings.get(fields.text(tag, ""));
    }

    /** Sets the tag, unless the version has no value for it. */
    void write(final FieldWriter fields, final E meaning, final FixVersion version)
    {
        final String value = value(meaning, version);
        if (value != null)
        {
            fields.set(tag, value);
        }
    }

    /** Null where the version has none. */
    String value(final E meaning, final FixVersion version)
    {
        final Map<E, String> known = written.get(version);
        return (known != null ? known : written.computeIfAbsent(version, this::valuesIn)).get(meaning);
    }

    private Map<E, String> valuesIn(final FixVersion version)
    {
        final Map<E, String> known = new EnumMap<>(type);
        values.forEach((meaning, choices) -> choices.stream()
            .filter(value -> version.dictionary().isFieldValue(tag, value) || UserTags.NAMES.containsKey(tag))
            .findFirst().ifPresent(value -> known.put(meaning, value)));
        return known;
    }
}
